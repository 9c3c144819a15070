package io.pgbaton.cli.client;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.credentials.CredentialsFolder;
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
    private final Supplier<Optional<CredentialsFolder>> folder;
    private boolean hasLooked;
    private Optional<String> readToken = Optional.empty();
    private @Nullable ServiceTls tls;

    public ServiceLogin(Supplier<Optional<String>> token, Supplier<Optional<CredentialsFolder>> folder) {
        this.token = token;
        this.folder = folder;
    }

    /// Returns credentials for addresses that were read from Kafka. Anyone who can write to Kafka could otherwise
    /// steal the token.
    public ServiceLogin withoutToken() {
        return new ServiceLogin(Optional::empty, folder);
    }

    /// Must be called before connecting.
    void prove(HttpURLConnection http, URI address) {
        if (http instanceof HttpsURLConnection secure) {
            tls().secure(secure);
        }
        if (isPrivate(address)) {
            token().ifPresent(known -> http.setRequestProperty("Authorization", "Bearer " + known));
        }
    }

    /// Returns the error to report for an HTTP 401 response.
    CommandFailed refused(String service, URI address, String said) {
        if (token().isEmpty()) {
            return CommandFailed.badConfig(
                    "the " + service + " service requires authentication: provide a token with --token-file,"
                            + " PGBATON_TOKEN or ~/.config/pgbaton/token (create one with `pgbaton token create`)");
        }
        return CommandFailed.badConfig(
                isPrivate(address)
                        ? "the " + service + " service rejected your credentials: " + said
                        : "your token was not sent to " + address + " because the connection is not encrypted: use an"
                                + " https:// address");
    }

    private static boolean isPrivate(URI address) {
        return "https".equals(address.getScheme()) || CertificateHosts.isLoopback(address.getHost());
    }

    private synchronized Optional<String> token() {
        if (!hasLooked) {
            hasLooked = true;
            readToken = token.get();
        }
        return readToken;
    }

    private synchronized ServiceTls tls() {
        ServiceTls known = tls;
        if (known == null) {
            known = new ServiceTls(folder.get());
            tls = known;
        }
        return known;
    }
}
