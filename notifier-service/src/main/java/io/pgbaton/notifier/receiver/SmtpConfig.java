package io.pgbaton.notifier.receiver;

import io.pgbaton.notifier.httpclient.HttpAddress;
import java.util.Optional;

/// The settings of the outgoing SMTP server.
public record SmtpConfig(Server server, Optional<Login> login, String from) {

    /// `trusted` holds CA certificates in PEM format. If it is empty, the JVM's trust store is used.
    public record Server(String host, int port, Tls tls, String trusted) {}

    /// With `oauth`, `password` is the client secret.
    public record Login(String user, Secret password, Optional<OAuthClient> oauth) {

        public Login(String user, Secret password) {
            this(user, password, Optional.empty());
        }
    }

    public record OAuthClient(HttpAddress tokenUrl, String id, String scope) {}

    public enum Tls {
        /// Fail unless the server supports STARTTLS.
        REQUIRED,
        /// Use STARTTLS if the server offers it.
        OPTIONAL,
        DISABLED,
        /// TLS from the first byte (port 465).
        IMPLICIT
    }
}
