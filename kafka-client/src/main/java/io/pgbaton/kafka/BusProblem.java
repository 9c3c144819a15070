package io.pgbaton.kafka;

import java.security.cert.CertPathBuilderException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.errors.SaslAuthenticationException;

/// What a Kafka client's exception means, in one line.
public final class BusProblem {

    private BusProblem() {}

    public static String of(Throwable failure) {
        String why = firstLine(rootOf(failure));
        if (find(failure, SaslAuthenticationException.class).isPresent()) {
            return "the login is refused: " + why;
        }
        if (find(failure, CertPathBuilderException.class).isPresent()) {
            return "the broker's certificate comes from an authority that is unknown here: neither fleet.crt in the"
                    + " credentials nor ssl.truststore.location has it";
        }
        if (isRefusedCertificate(why)) {
            return "the broker refuses this part's certificate (" + why
                    + "): it is over, revoked, or of an authority that" + " the broker does not know";
        }
        return find(failure, SSLException.class).isPresent() ? "no TLS connection: " + why : why;
    }

    /// By the alerts of TLS (RFC 8446, section 6.2).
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

    /// The first of that kind among `failure` and its causes.
    public static <T> Optional<T> find(Throwable failure, Class<T> kind) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (kind.isInstance(each)) {
                return Optional.of(kind.cast(each));
            }
        }
        return Optional.empty();
    }
}
