package io.pgbaton.cli.daemon;

import io.pgbaton.cli.client.ServiceTls;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.credentials.CredentialsDirectory;
import java.io.IOException;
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
    boolean isPrimary() {
        return status("/primary") == HttpURLConnection.HTTP_OK;
    }

    /// Returns whether the condition became true before `deadline`, a `System.nanoTime()` value.
    static boolean await(BooleanSupplier condition, long deadline) {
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

    private int status(String path) {
        try {
            HttpURLConnection http =
                    (HttpURLConnection) URI.create(address + path).toURL().openConnection();
            http.setConnectTimeout((int) TIMEOUT.toMillis());
            http.setReadTimeout((int) TIMEOUT.toMillis());
            if (http instanceof HttpsURLConnection secure) {
                tls.secureOnThisHost(secure);
            }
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
