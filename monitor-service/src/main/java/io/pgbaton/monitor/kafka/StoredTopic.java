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

/// Stores a topic in the history. Rows and positions are one transaction, so that each record is stored once, however
/// often it is read and by whom.
///
/// What holds it together: a partition is never read from beyond where it is stored up to, and from there on without a
/// gap. What comes before that place is passed over.
final class StoredTopic<T> {

    private static final long NOTHING = -1;
    /// Less is read and passed over sooner than a client begins anew.
    private static final long FAR = 100_000;

    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Positions history;
    private final Function<ConsumerRecord<byte[], byte[]>, Optional<T>> read;
    private final Store<T> store;
    /// By partition, as this monitor last heard or made it.
    private final Map<Integer, Long> storedUpTo = new ConcurrentHashMap<>();
    private final ExecutorService asking = Executors.newVirtualThreadPerTaskExecutor();

    /// False when somebody else has stored some of what was read.
    interface Store<T> {
        boolean all(List<T> rows, Span span) throws InterruptedException;
    }

    /// The next offset of each partition of a topic that is stored at all.
    interface Positions {
        Map<Integer, Long> storedUpTo(String topic) throws History.Unavailable;
    }

    StoredTopic(Positions history, Function<ConsumerRecord<byte[], byte[]>, Optional<T>> read, Store<T> store) {
        this.history = history;
        this.read = read;
        this.store = store;
    }

    /// Puts the consumer where the database says that these partitions go on. While it does not answer they
    /// begin where an earlier version noted it in Kafka, or with the oldest record. Called while the group
    /// waits: it must not take long.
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

    /// Returns when all of it is stored, by whomever, however long the database is away. Throws when the partitions
    /// have to be read from another place: then the channel begins anew.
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

    /// What is new of one partition; empty when nothing is.
    private Optional<Span.Step> collect(
            List<ConsumerRecord<byte[], byte[]>> records, List<ConsumerRecord<byte[], byte[]>> fresh) {
        long from = storedUpTo.getOrDefault(records.getFirst().partition(), NOTHING);
        long to = records.getLast().offset() + 1;
        if (to <= from) {
            if (from - to > FAR) {
                throw new IllegalStateException(
                        "partition " + records.getFirst().partition() + " is stored up to " + from
                                + " and was read from " + records.getFirst().offset());
            }
            return Optional.empty();
        }
        records.stream().filter(record -> record.offset() >= from).forEach(fresh::add);
        return Optional.of(new Span.Step(from, to));
    }

    /// Waits for the database.
    private void learn(String topic, Collection<TopicPartition> logs) throws InterruptedException {
        Map<Integer, Long> known = positions(topic);
        for (TopicPartition log : logs) {
            long now = known.getOrDefault(log.partition(), NOTHING);
            Long before = storedUpTo.put(log.partition(), now);
            if (before != null && now < before) {
                throw new IllegalStateException("the history has lost what it had: " + log + " was stored up to "
                        + before + " and is up to " + now + "; it is read again from there");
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
