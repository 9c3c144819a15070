package io.pgbaton.failover.kafka;

import io.pgbaton.kafka.BrokerList;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.StartOffsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks up offsets in the background, so that a slow broker never blocks the decision thread. It has a dedicated
/// consumer, because a broker handles one request per connection at a time and an idle fetch takes 500 ms.
public final class OffsetLookup implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetLookup.class);
    private static final long MIN_TIMEOUT_MILLIS = 500;
    private static final long MAX_TIMEOUT_MILLIS = 8_000;
    private static final long REFRESH_MILLIS = 200;
    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("pgbaton-offsets").factory());
    /// Short at first, so that a retry finds a new leader soon. It doubles after a timeout, to allow for a slow
    /// broker.
    private long timeoutMillis = MIN_TIMEOUT_MILLIS;

    private long loggedAt = System.nanoTime() - LOG_INTERVAL_NANOS;
    private volatile boolean closed;

    /// The result of a lookup. `starts` is empty if only end offsets were requested.
    public record Offsets(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {}

    /// Keeps the metadata of the topics in `watched` current between lookups.
    OffsetLookup(KafkaSettings settings, List<TopicPartition> watched) {
        this.consumer = BrokerList.consumer(settings.consumer());
        consumer.assign(watched);
        consumer.pause(watched);
        watched.forEach(partition -> consumer.seek(partition, 0));
        var _ = thread.scheduleWithFixedDelay(this::refresh, 0, REFRESH_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void refresh() {
        try {
            consumer.poll(Duration.ZERO);
        } catch (KafkaException e) {
            LOG.debug("Failed to refresh Kafka metadata: {}", KafkaErrors.describe(e));
        }
    }

    /// The committed end offsets, fetched after this call. If the lookup fails, the caller starts another.
    public CompletableFuture<Offsets> ends(Collection<TopicPartition> logs) {
        return submit(timeout -> new Offsets(Map.of(), consumer.endOffsets(logs, timeout)));
    }

    /// As [#ends], and also the offsets of the first records written at or after `since`.
    public CompletableFuture<Offsets> since(Collection<TopicPartition> logs, Instant since) {
        return submit(timeout -> {
            Map<TopicPartition, Long> ends = consumer.endOffsets(logs, timeout);
            return new Offsets(StartOffsets.since(consumer, ends, since, timeout), ends);
        });
    }

    private CompletableFuture<Offsets> submit(Function<Duration, Offsets> lookup) {
        return CompletableFuture.supplyAsync(() -> run(lookup), thread);
    }

    private Offsets run(Function<Duration, Offsets> lookup) {
        if (closed) {
            throw new IllegalStateException("the offset lookup is closed");
        }
        try {
            Offsets offsets = lookup.apply(Duration.ofMillis(timeoutMillis));
            timeoutMillis = Math.max(MIN_TIMEOUT_MILLIS, timeoutMillis / 2);
            return offsets;
        } catch (KafkaException e) {
            if (e instanceof TimeoutException) {
                timeoutMillis = Math.min(MAX_TIMEOUT_MILLIS, timeoutMillis * 2);
            }
            if (!closed && System.nanoTime() - loggedAt >= LOG_INTERVAL_NANOS) {
                loggedAt = System.nanoTime();
                LOG.warn("Failed to look up offsets in Kafka, retrying: {}", KafkaErrors.describe(e));
            }
            throw e;
        }
    }

    /// Returns at once. The consumer is closed on its own thread.
    @Override
    public void close() {
        closed = true;
        consumer.wakeup();
        thread.execute(() -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
        thread.shutdown();
    }
}
