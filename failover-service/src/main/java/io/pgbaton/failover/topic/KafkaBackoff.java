package io.pgbaton.failover.topic;

import io.pgbaton.kafka.BusProblem;
import java.time.Duration;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exponential backoff while Kafka is unavailable. It logs at most once in ten seconds and can be interrupted.
public final class KafkaBackoff {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaBackoff.class);
    private static final Duration SAY_AGAIN = Duration.ofSeconds(10);
    /// Kept short, because a retry is cheap and every cluster waits for it.
    private static final long LONGEST_MILLIS = 500;

    private final String bootstrapServers;
    private long saidAt = System.nanoTime() - SAY_AGAIN.toNanos();
    private long backoffMillis = 100;

    public KafkaBackoff(String bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
    }

    public void afterFailure(String what, Exception why) throws InterruptedException {
        Thread.sleep(sayAndBackOff(what, why));
    }

    /// Threads that share an instance also share its log rate limit.
    private synchronized long sayAndBackOff(String what, Exception why) {
        if (System.nanoTime() - saidAt >= SAY_AGAIN.toNanos()) {
            saidAt = System.nanoTime();
            LOG.warn(
                    "{}",
                    String.format(
                            Locale.ROOT,
                            "Waiting for Kafka at %s: %s: %s",
                            bootstrapServers,
                            what,
                            BusProblem.of(why)));
        }
        long wait = backoffMillis;
        backoffMillis = Math.min(backoffMillis * 2, LONGEST_MILLIS);
        return wait;
    }

    public synchronized void reset() {
        backoffMillis = 100;
    }
}
