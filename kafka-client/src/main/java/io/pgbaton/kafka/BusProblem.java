package io.pgbaton.kafka;

import java.security.cert.CertPathBuilderException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.errors.SaslAuthenticationException;

/// Translates Kafka client exceptions into one-line messages.
public final class BusProblem {

    private BusProblem() {}

    public static String of(Throwable failure) {
        String why = firstLine(rootOf(failure));
        if (find(failure, SaslAuthenticationException.class).isPresent()) {
            return "authentication failed: " + why;
        }
        if (find(failure, CertPathBuilderException.class).isPresent()) {
            return "the broker's certificate was issued by an untrusted CA: it is neither in fleet.crt in the"
                    + " credentials directory nor in ssl.truststore.location";
        }
        if (isRefusedCertificate(why)) {
            return "the broker rejected this component's certificate (" + why
                    + "): it is expired, revoked or issued by a CA that the broker does not trust";
        }
        return find(failure, SSLException.class).isPresent() ? "the TLS handshake failed: " + why : why;
    }

    /// Recognizes the TLS alerts for a rejected certificate (RFC 8446, section 6.2).
    private static boolean isRefusedCertificate(String why) {
        return why.contains("fatal alert") && (why.contains("certificate") || why.contains("unknown_ca"));
    }

    private static Throwable rootOf(Throwable failure) {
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
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (kind.isInstance(each)) {
                return Optional.of(kind.cast(each));
            }
        }
        return Optional.empty();
    }
}
