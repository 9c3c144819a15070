package io.pgbaton.cli.client;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/// The credentials for calling a service: a token, and a directory with the CA certificates and an optional client
/// certificate. Both are loaded on first use.
public final class ServiceLogin {

    private final Supplier<Optional<String>> token;
    private final Supplier<Optional<CredentialsDirectory>> directory;
    private boolean tokenLoaded;
    private Optional<String> cachedToken = Optional.empty();
    private @Nullable ServiceTls tls;

    public ServiceLogin(Supplier<Optional<String>> token, Supplier<Optional<CredentialsDirectory>> directory) {
        this.token = token;
        this.directory = directory;
    }

    /// Returns credentials for addresses that were read from Kafka. Anyone who can write to Kafka could otherwise
    /// steal the token.
    public ServiceLogin withoutToken() {
        return new ServiceLogin(Optional::empty, directory);
    }

    /// Must be called before connecting.
    void authenticate(HttpURLConnection http, URI address) {
        if (http instanceof HttpsURLConnection secure) {
            tls().secure(secure);
        }
        if (isSecure(address)) {
            token().ifPresent(known -> http.setRequestProperty("Authorization", "Bearer " + known));
        }
    }

    /// Returns the error to report for an HTTP 401 response.
    CommandFailed unauthorized(String service, URI address, String serverMessage) {
        if (token().isEmpty()) {
            return CommandFailed.badConfig(
                    "the " + service + " service requires authentication: provide a token with --token-file,"
                            + " PGBATON_TOKEN or ~/.config/pgbaton/token (create one with `pgbaton token create`)");
        }
        return CommandFailed.badConfig(
                isSecure(address)
                        ? "the " + service + " service rejected your credentials: " + serverMessage
                        : "your token was not sent to " + address + " because the connection is not encrypted: use an"
                                + " https:// address");
    }

    private static boolean isSecure(URI address) {
        return "https".equals(address.getScheme()) || CertificateHosts.isLoopback(address.getHost());
    }

    private synchronized Optional<String> token() {
        if (!tokenLoaded) {
            tokenLoaded = true;
            cachedToken = token.get();
        }
        return cachedToken;
    }

    private synchronized ServiceTls tls() {
        ServiceTls known = tls;
        if (known == null) {
            known = new ServiceTls(directory.get());
            tls = known;
        }
        return known;
    }
}
