package io.pgbaton.kafka;

import java.security.cert.CertPathBuilderException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.errors.SaslAuthenticationException;

/// Translates Kafka client exceptions into one-line messages.
public final class KafkaErrors {

    private KafkaErrors() {}

    public static String describe(Throwable failure) {
        String message = firstLine(rootCause(failure));
        if (find(failure, SaslAuthenticationException.class).isPresent()) {
            return "authentication failed: " + message;
        }
        if (find(failure, CertPathBuilderException.class).isPresent()) {
            return "the broker's certificate was issued by an untrusted CA: it is neither in fleet.crt in the"
                    + " credentials directory nor in ssl.truststore.location";
        }
        if (isRefusedCertificate(message)) {
            return "the broker rejected this component's certificate (" + message
                    + "): it is expired, revoked or issued by a CA that the broker does not trust";
        }
        return find(failure, SSLException.class).isPresent() ? "the TLS handshake failed: " + message : message;
    }

    /// Recognizes the TLS alerts for a rejected certificate (RFC 8446, section 6.2).
    private static boolean isRefusedCertificate(String message) {
        return message.contains("fatal alert") && (message.contains("certificate") || message.contains("unknown_ca"));
    }

    private static Throwable rootCause(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    private static String firstLine(Throwable root) {
        return Optional.ofNullable(root.getMessage())
                .flatMap(message -> message.lines().findFirst())
                .orElse(root.getClass().getSimpleName());
    }

    /// Returns the first exception of type `kind` in the cause chain of `failure`.
    public static <T> Optional<T> find(Throwable failure, Class<T> kind) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (kind.isInstance(cause)) {
                return Optional.of(kind.cast(cause));
            }
        }
        return Optional.empty();
    }
}
