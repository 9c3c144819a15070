package io.pgbaton.monitor.kafka;

import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.history.table.StoredUpTo.Span;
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

    private static final long NOTHING = -1;
    /// Skipping up to this many records is faster than restarting the consumer.
    private static final long FAR = 100_000;

    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Positions history;
    private final Function<ConsumerRecord<byte[], byte[]>, Optional<T>> read;
    private final Store<T> store;
    /// The stored offset of each partition, as last read or written by this monitor.
    private final Map<Integer, Long> storedUpTo = new ConcurrentHashMap<>();
    private final ExecutorService asking = Executors.newVirtualThreadPerTaskExecutor();

    /// Stores a batch. Returns false if another monitor has already stored part of it.
    interface Store<T> {
        boolean all(List<T> rows, Span span) throws InterruptedException;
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
    void place(Consumer<?, ?> consumer, Collection<TopicPartition> assigned) {
        assigned.forEach(log -> storedUpTo.remove(log.partition()));
        if (assigned.isEmpty()) {
            return;
        }
        positionsSoon(assigned.iterator().next().topic()).ifPresent(known -> {
            for (TopicPartition log : assigned) {
                long next = known.getOrDefault(log.partition(), NOTHING);
                if (next != NOTHING) {
                    consumer.seek(log, next);
                }
                storedUpTo.put(log.partition(), next);
            }
        });
    }

    private Optional<Map<Integer, Long>> positionsSoon(String topic) {
        Future<Map<Integer, Long>> answer = asking.submit(() -> history.storedUpTo(topic));
        try {
            return Optional.of(answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException _) {
            answer.cancel(true);
            return Optional.empty();
        }
    }

    /// Blocks until this or another monitor has stored the whole batch. Throws if the consumer must seek to a
    /// different offset, which restarts the channel.
    void take(ConsumerRecords<byte[], byte[]> batch) throws InterruptedException {
        String topic = batch.partitions().iterator().next().topic();
        if (!batch.partitions().stream().allMatch(log -> storedUpTo.containsKey(log.partition()))) {
            learn(topic, batch.partitions());
        }
        while (true) {
            List<ConsumerRecord<byte[], byte[]>> fresh = new ArrayList<>(batch.count());
            Map<Integer, Span.Step> steps = new HashMap<>();
            for (TopicPartition log : batch.partitions()) {
                collect(batch.records(log), fresh).ifPresent(step -> steps.put(log.partition(), step));
            }
            if (steps.isEmpty()) {
                return;
            }
            if (store.all(new LazyRows<>(fresh, read), new Span(topic, steps))) {
                steps.forEach((partition, step) -> storedUpTo.put(partition, step.to()));
                return;
            }
            learn(topic, batch.partitions());
        }
    }

    /// Adds one partition's unstored records to `fresh` and returns their offset range, or empty if there are none.
    private Optional<Span.Step> collect(
            List<ConsumerRecord<byte[], byte[]>> records, List<ConsumerRecord<byte[], byte[]>> fresh) {
        long from = storedUpTo.getOrDefault(records.getFirst().partition(), NOTHING);
        long to = records.getLast().offset() + 1;
        if (to <= from) {
            if (from - to > FAR) {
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
    private void learn(String topic, Collection<TopicPartition> logs) throws InterruptedException {
        Map<Integer, Long> known = positions(topic);
        for (TopicPartition log : logs) {
            long now = known.getOrDefault(log.partition(), NOTHING);
            Long before = storedUpTo.put(log.partition(), now);
            if (before != null && now < before) {
                throw new IllegalStateException("the history database has lost data: " + log + " was stored up to offset "
                        + before + " but is at " + now + "; reading again from that offset");
            }
        }
    }

    private Map<Integer, Long> positions(String topic) throws InterruptedException {
        while (true) {
            try {
                return history.storedUpTo(topic);
            } catch (History.Unavailable _) {
                Thread.sleep(PAUSE);
            }
        }
    }
}
