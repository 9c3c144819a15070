package io.pgbaton.failover.kafka;

import io.pgbaton.kafka.KafkaErrors;
import java.time.Duration;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exponential backoff while Kafka is unavailable. It logs at most once in ten seconds and can be interrupted.
public final class KafkaBackoff {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaBackoff.class);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);
    /// Kept short, because a retry is cheap and every cluster waits for it.
    private static final long MAX_BACKOFF_MILLIS = 500;

    private final String bootstrapServers;
    private long loggedAt = System.nanoTime() - LOG_INTERVAL.toNanos();
    private long backoffMillis = 100;

    public KafkaBackoff(String bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
    }

    public void afterFailure(String description, Exception cause) throws InterruptedException {
        log(description, cause);
        Thread.sleep(nextBackoffMillis());
    }

    /// Logs a failure without waiting. Threads that share an instance also share its log rate limit.
    public synchronized void log(String description, Exception cause) {
        if (System.nanoTime() - loggedAt >= LOG_INTERVAL.toNanos()) {
            loggedAt = System.nanoTime();
            LOG.warn(
                    "{}",
                    String.format(
                            Locale.ROOT,
                            "Waiting for Kafka at %s: %s: %s",
                            bootstrapServers,
                            description,
                            KafkaErrors.describe(cause)));
        }
    }

    private synchronized long nextBackoffMillis() {
        long wait = backoffMillis;
        backoffMillis = Math.min(backoffMillis * 2, MAX_BACKOFF_MILLIS);
        return wait;
    }

    public synchronized void reset() {
        backoffMillis = 100;
    }
}
