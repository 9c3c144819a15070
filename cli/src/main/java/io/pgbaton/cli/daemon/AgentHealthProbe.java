package io.pgbaton.cli.daemon;

import io.pgbaton.cli.client.ServiceTls;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.CredentialsDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import javax.net.ssl.HttpsURLConnection;

/// Probes the local agent through the status codes of its health endpoints, which need no authentication.
public final class AgentHealthProbe {

    private static final int NOT_LISTENING = -1;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final String address;
    private final ServiceTls tls;

    private AgentHealthProbe(String address, ServiceTls tls) {
        this.address = address;
        this.tls = tls;
    }

    /// Creates a probe for the agent of `conf`. If that agent has credentials, it uses TLS and the caller must be
    /// able to read them.
    public static AgentHealthProbe of(AgentConf conf) {
        return new AgentHealthProbe(
                AgentService.of(conf).address(),
                new ServiceTls(conf.setting("credentials").map(Path::of).map(CredentialsDirectory::new)));
    }

    public String address() {
        return address;
    }

    /// Whether anything is listening, even a hung agent.
    public boolean isListening() {
        return status("/liveness") != NOT_LISTENING;
    }

    public boolean isAlive() {
        return status("/liveness") == HttpURLConnection.HTTP_OK;
    }

    /// Whether the agent's server may accept writes.
    public boolean isPrimary() {
        return status("/primary") == HttpURLConnection.HTTP_OK;
    }

    /// Returns the agent's own report. It requires the node's credentials if it has any.
    public <T> T report(Class<T> type) {
        try {
            HttpURLConnection http = open("/api/v1/node");
            try (InputStream body = http.getInputStream()) {
                if (JsonCodec.read(body.readAllBytes(), type) instanceof JsonCodec.Known<T>(T report)) {
                    return report;
                }
                throw new IOException("the response is malformed");
            }
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.CONNECTION, "cannot query the agent at " + address + ": " + e.getMessage());
        }
    }

    /// Returns whether the condition became true before `deadline`, a `System.nanoTime()` value.
    public static boolean await(BooleanSupplier condition, long deadline) {
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline || !slept()) {
                return false;
            }
        }
        return true;
    }

    private static boolean slept() {
        try {
            Thread.sleep(POLL_INTERVAL);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private HttpURLConnection open(String path) throws IOException {
        HttpURLConnection http =
                (HttpURLConnection) URI.create(address + path).toURL().openConnection();
        http.setConnectTimeout((int) TIMEOUT.toMillis());
        http.setReadTimeout((int) TIMEOUT.toMillis());
        if (http instanceof HttpsURLConnection secure) {
            tls.secureOnThisHost(secure);
        }
        return http;
    }

    private int status(String path) {
        try {
            HttpURLConnection http = open(path);
            try {
                return http.getResponseCode();
            } finally {
                http.disconnect();
            }
        } catch (ConnectException | NoRouteToHostException | UnknownHostException e) {
            return NOT_LISTENING;
        } catch (IOException e) {
            // The connection was accepted or the host is hung. Something is listening, even if it does not use
            // HTTP or has a certificate from another fleet.
            return HttpURLConnection.HTTP_UNAVAILABLE;
        }
    }
}
