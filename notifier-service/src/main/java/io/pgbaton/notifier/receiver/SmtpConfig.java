package io.pgbaton.notifier.receiver;

import java.util.Optional;

/// The settings of the outgoing SMTP server.
public record SmtpConfig(Server server, Optional<Login> login, String from) {

    /// `trusted` holds CA certificates in PEM format. If it is empty, the JVM's trust store is used.
    public record Server(String host, int port, Tls tls, String trusted) {}

    public record Login(String user, Secret password) {}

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
