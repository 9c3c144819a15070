package io.pgbaton.credentials.renewal;

import io.pgbaton.credentials.LiveCredentials;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A background task that renews a component's certificates before they expire and refreshes its trust material
/// every few minutes. A failure is logged once and retried indefinitely.
public final class CredentialsRenewal implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CredentialsRenewal.class);
    /// The failover service renews through its own API, which must be started first.
    private static final Duration INITIAL_DELAY = Duration.ofSeconds(5);
    private static final Duration WARNING_INTERVAL = Duration.ofDays(1);
    private static final Duration WAIT_STEP = Duration.ofSeconds(30);

    private final LiveCredentials credentials;
    private final InstantSource clock = InstantSource.system();
    private final CredentialsFetcher fetch;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("pgbaton-credentials").unstarted(this::run);
    /// Initially long before 1970, because a host's clock may be reset to the epoch.
    private Instant lastWarning = Instant.EPOCH.minus(Duration.ofDays(9_999));

    public CredentialsRenewal(LiveCredentials credentials) {
        this.credentials = credentials;
        this.fetch = new CredentialsFetcher(credentials, clock);
    }

    public void start() {
        thread.start();
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private void run() {
        try {
            Thread.sleep(INITIAL_DELAY);
            RenewalSchedule schedule = new RenewalSchedule(Instant.EPOCH, 0);
            while (true) {
                schedule = check(schedule);
                awaitNext(schedule);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Waits in steps, because the CLI can replace the certificate with one that expires sooner.
    private void awaitNext(RenewalSchedule schedule) throws InterruptedException {
        Duration remaining = schedule.delay(clock.instant());
        while (remaining.isPositive()) {
            remaining = Collections.min(List.of(
                    remaining,
                    RenewalSchedule.longestDelay(credentials.current().tls().certificate())));
            if (credentials.discoveredHosts().await(Collections.min(List.of(remaining, WAIT_STEP)))) {
                return;
            }
            remaining = remaining.minus(WAIT_STEP);
        }
    }

    /// Manually managed credentials have no issuer file, so only their expiry is checked.
    private RenewalSchedule check(RenewalSchedule schedule) {
        boolean renew = RenewalSchedule.isDue(credentials.current(), clock.instant());
        Optional<String> problem = Optional.empty();
        if (Files.exists(credentials.directory().issuer())) {
            X509Certificate before = credentials.current().tls().certificate();
            problem = tryFetch(renew);
            if (problem.isEmpty() && renew) {
                LOG.info(
                        "Renewed the certificate that expires at {}",
                        before.getNotAfter().toInstant());
            }
        }
        // the first failure is not logged, because the service may only be restarting
        if (schedule.failures() == 1) {
            problem.ifPresent(reason -> LOG.warn("Failed to refresh the credentials; will retry: {}", reason));
        }
        if (Duration.between(lastWarning, clock.instant()).abs().compareTo(WARNING_INTERVAL) > 0) {
            RenewalSchedule.warning(credentials.current(), clock.instant()).ifPresent(warning -> {
                LOG.warn(warning);
                lastWarning = clock.instant();
            });
        }
        return schedule.after(problem.isEmpty(), clock.instant());
    }

    private Optional<String> tryFetch(boolean renew) {
        try {
            return fetch.run(renew);
        } catch (RuntimeException e) {
            // no exception may terminate the renewal thread
            return Optional.of(e.toString());
        }
    }
}
