package io.pgbaton.monitor.kafka;

import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.history.table.StoredOffsets.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/// Stores a topic in the history database exactly once, by committing rows and offsets in one transaction.
///
/// The invariant is that a partition is read without gaps, starting at or before its stored offset. Records before
/// that offset are skipped.
final class StoredTopic<T> {

    private static final long NO_OFFSET = -1;
    /// Skipping up to this many records is faster than restarting the consumer.
    private static final long MAX_SKIPPED_RECORDS = 100_000;

    private static final Duration OFFSET_QUERY_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Positions history;
    private final Function<ConsumerRecord<byte[], byte[]>, Optional<T>> read;
    private final Store<T> store;
    /// The stored offset of each partition, as last read or written by this monitor.
    private final Map<Integer, Long> storedUpTo = new ConcurrentHashMap<>();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

    /// Stores a batch. Returns false if another monitor has already stored part of it.
    interface Store<T> {
        boolean storeAll(List<T> rows, Span span) throws InterruptedException;
    }

    /// Returns the next offset to store for each partition that has stored records.
    interface Positions {
        Map<Integer, Long> storedUpTo(String topic) throws History.Unavailable;
    }

    StoredTopic(Positions history, Function<ConsumerRecord<byte[], byte[]>, Optional<T>> read, Store<T> store) {
        this.history = history;
        this.read = read;
        this.store = store;
    }

    /// Seeks to the offsets stored in the database. If the database is unavailable, the consumer starts at the
    /// offsets that an earlier version committed to Kafka, or at the oldest record. This runs during a rebalance
    /// and must return quickly.
    void seek(Consumer<?, ?> consumer, Collection<TopicPartition> assigned) {
        assigned.forEach(topicPartition -> storedUpTo.remove(topicPartition.partition()));
        if (assigned.isEmpty()) {
            return;
        }
        tryLoadOffsets(assigned.iterator().next().topic()).ifPresent(known -> {
            for (TopicPartition topicPartition : assigned) {
                long next = known.getOrDefault(topicPartition.partition(), NO_OFFSET);
                if (next != NO_OFFSET) {
                    consumer.seek(topicPartition, next);
                }
                storedUpTo.put(topicPartition.partition(), next);
            }
        });
    }

    private Optional<Map<Integer, Long>> tryLoadOffsets(String topic) {
        Future<Map<Integer, Long>> result = executor.submit(() -> history.storedUpTo(topic));
        try {
            return Optional.of(result.get(OFFSET_QUERY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException _) {
            result.cancel(true);
            return Optional.empty();
        }
    }

    /// Blocks until this or another monitor has stored the whole batch. Throws if the consumer must seek to a
    /// different offset, which restarts the channel.
    void process(ConsumerRecords<byte[], byte[]> batch) throws InterruptedException {
        String topic = batch.partitions().iterator().next().topic();
        if (!batch.partitions().stream()
                .allMatch(topicPartition -> storedUpTo.containsKey(topicPartition.partition()))) {
            reloadOffsets(topic, batch.partitions());
        }
        while (true) {
            List<ConsumerRecord<byte[], byte[]>> fresh = new ArrayList<>(batch.count());
            Map<Integer, Span.Step> steps = new HashMap<>();
            for (TopicPartition topicPartition : batch.partitions()) {
                collect(batch.records(topicPartition), fresh)
                        .ifPresent(step -> steps.put(topicPartition.partition(), step));
            }
            if (steps.isEmpty()) {
                return;
            }
            if (store.storeAll(new LazyRows<>(fresh, read), new Span(topic, steps))) {
                steps.forEach((partition, step) -> storedUpTo.put(partition, step.to()));
                return;
            }
            reloadOffsets(topic, batch.partitions());
        }
    }

    /// Adds one partition's unstored records to `fresh` and returns their offset range, or empty if there are none.
    private Optional<Span.Step> collect(
            List<ConsumerRecord<byte[], byte[]>> records, List<ConsumerRecord<byte[], byte[]>> fresh) {
        long from = storedUpTo.getOrDefault(records.getFirst().partition(), NO_OFFSET);
        long to = records.getLast().offset() + 1;
        if (to <= from) {
            if (from - to > MAX_SKIPPED_RECORDS) {
                throw new IllegalStateException(
                        "partition " + records.getFirst().partition() + " is stored up to " + from
                                + " but was read from " + records.getFirst().offset());
            }
            return Optional.empty();
        }
        records.stream().filter(record -> record.offset() >= from).forEach(fresh::add);
        return Optional.of(new Span.Step(from, to));
    }

    /// Reloads the stored offsets, blocking while the database is unavailable.
    private void reloadOffsets(String topic, Collection<TopicPartition> partitions) throws InterruptedException {
        Map<Integer, Long> known = positions(topic);
        for (TopicPartition topicPartition : partitions) {
            long now = known.getOrDefault(topicPartition.partition(), NO_OFFSET);
            Long before = storedUpTo.put(topicPartition.partition(), now);
            if (before != null && now < before) {
                throw new IllegalStateException(
                        "the history database has lost data: " + topicPartition + " was stored up to offset " + before
                                + " but is at " + now + "; reading again from that offset");
            }
        }
    }

    private Map<Integer, Long> positions(String topic) throws InterruptedException {
        while (true) {
            try {
                return history.storedUpTo(topic);
            } catch (History.Unavailable _) {
                Thread.sleep(RETRY_DELAY);
            }
        }
    }
}
