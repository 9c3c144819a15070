package io.pgbaton.credentials.renewal;

import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.TrustedAuthorities;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The schedule for refreshing credentials. `failures` is the number of consecutive failed attempts.
public record RenewalSchedule(Instant lastAttempt, int failures) {

    /// The maximum time until all components learn of a revocation or a new CA.
    public static final Duration POLL_INTERVAL = Duration.ofMinutes(5);

    private static final Duration FIRST_RETRY = Duration.ofSeconds(10);
    private static final int MAX_DOUBLINGS = 5;

    /// Whether a certificate should be renewed: after two thirds of its validity, which leaves a month to fix
    /// renewal problems, or as soon as a different CA becomes the issuing one.
    public static boolean isDue(X509Certificate certificate, TrustedAuthorities trusted, Instant now) {
        Instant from = certificate.getNotBefore().toInstant();
        Duration validity = Duration.between(from, certificate.getNotAfter().toInstant());
        return now.isAfter(from.plus(validity.multipliedBy(2).dividedBy(3)))
                || !certificate
                        .getIssuerX500Principal()
                        .equals(trusted.authorities().getFirst().getSubjectX500Principal());
    }

    static boolean isDue(Credentials credentials, Instant now) {
        return isDue(credentials.tls().certificate(), credentials.trusted(), now)
                || isDue(credentials.records().certificate(), credentials.trusted(), now);
    }

    /// Returns the time until the next attempt, or zero if it is due.
    public Duration delay(Instant now) {
        Duration doubled = FIRST_RETRY.multipliedBy(1L << Math.clamp(failures - 1L, 0, MAX_DOUBLINGS));
        Duration interval = failures == 0 || doubled.compareTo(POLL_INTERVAL) > 0 ? POLL_INTERVAL : doubled;
        Duration remaining = Duration.between(now, lastAttempt.plus(interval));
        // setting the clock back must not delay the next attempt
        return remaining.isNegative() ? Duration.ZERO : remaining.compareTo(interval) > 0 ? interval : remaining;
    }

    /// Returns the interval that gives a short-lived certificate eight attempts before it expires.
    static Duration longestDelay(X509Certificate certificate) {
        Duration limit = Duration.between(
                        certificate.getNotBefore().toInstant(),
                        certificate.getNotAfter().toInstant())
                .dividedBy(24);
        return Collections.max(List.of(limit, FIRST_RETRY));
    }

    public RenewalSchedule after(boolean success, Instant now) {
        return new RenewalSchedule(now, success ? 0 : failures + 1);
    }

    /// Returns a warning if the certificate is not yet valid, is in the last ninth of its validity, or has expired.
    public static Optional<String> warning(Credentials credentials, Instant now) {
        X509Certificate certificate = credentials.tls().certificate();
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isBefore(start)) {
            return Optional.of("This host's time is " + now + ", but the certificate of "
                    + credentials.identity().uri() + " is not valid yet. Synchronize the clock.");
        }
        Duration validity = Duration.between(start, end);
        if (now.isBefore(end.minus(validity.dividedBy(9)))) {
            return Optional.empty();
        }
        return Optional.of("The certificate of " + credentials.identity().uri()
                + (now.isBefore(end)
                        ? " expires at " + end
                                + " and has not been renewed. Kafka will reject this component after that."
                        : " expired at " + end
                                + ", so Kafka rejects this component. Enroll it again, or allow expired certificates to be renewed"
                                + " by running `pgbaton security renew --readmit 2h` on the CA host."));
    }
}
