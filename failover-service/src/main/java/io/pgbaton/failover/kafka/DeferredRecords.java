package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.Producers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Queues the events and view copies that were left out of a transaction because their topic was missing or
/// rejected them. They are sent later, in order, and newer records queue behind them. A duplicate is harmless,
/// because it has the same ID.
public final class DeferredRecords implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DeferredRecords.class);
    private static final int CAPACITY = 20_000;
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);

    private final KafkaSettings settings;
    private final TopicWatch topics;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("pgbaton-backlog").unstarted(this::run);
    private final Map<Destination, Queue<OutgoingRecord>> waiting = new HashMap<>();
    private int size;

    private record Destination(Topic topic, int partition) {
        static Destination of(OutgoingRecord outgoing) {
            return new Destination(outgoing.topic(), outgoing.partition());
        }
    }

    public DeferredRecords(KafkaSettings settings, TopicWatch topics) {
        this.settings = settings;
        this.topics = topics;
    }

    /// Whether a transaction may write to this partition: it is writable and no deferred records are queued for it.
    synchronized boolean isClear(Topic topic, int partition) {
        return !waiting.containsKey(new Destination(topic, partition)) && topics.isWritable(topic, partition);
    }

    public synchronized int size() {
        return size;
    }

    synchronized void add(List<OutgoingRecord> deferred) {
        for (OutgoingRecord each : deferred) {
            Queue<OutgoingRecord> log = waiting.computeIfAbsent(Destination.of(each), _ -> new ArrayDeque<>());
            log.add(each);
            size++;
            if (size > CAPACITY) {
                log.remove();
                size--;
                LOG.error(
                        "Cannot write to topic {} and {} records are already queued; dropped the oldest record",
                        each.topic().topicName(),
                        CAPACITY);
            }
        }
        if (!deferred.isEmpty()) {
            if (thread.getState() == Thread.State.NEW) {
                thread.start();
            }
            notifyAll();
        }
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                send(logs().stream()
                        .filter(log -> topics.isWritable(log.topic(), log.partition()))
                        .toList());
                Thread.sleep(RETRY_INTERVAL);
            }
        } catch (InterruptedException | InterruptException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Blocks until records are queued.
    private synchronized List<Destination> logs() throws InterruptedException {
        while (waiting.isEmpty()) {
            wait();
        }
        return List.copyOf(waiting.keySet());
    }

    /// Uses a new producer each time, so that no producer state outlives a loss of Kafka's data.
    private void send(List<Destination> logs) throws InterruptedException {
        if (logs.isEmpty()) {
            return;
        }
        try (KafkaProducer<byte[], byte[]> producer = Producers.create(settings.producer())) {
            for (Destination log : logs) {
                send(producer, log);
            }
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            LOG.debug("Failed to create a producer for deferred records: {}", KafkaErrors.describe(e));
        }
    }

    /// Sends the queued records in order and stops at the first failure.
    private void send(KafkaProducer<byte[], byte[]> producer, Destination log) throws InterruptedException {
        try {
            Optional<OutgoingRecord> next = first(log);
            while (next.isPresent() && topics.isWritable(log.topic(), log.partition())) {
                var _ = producer.send(next.get().record()).get();
                sent(log, next.get());
                next = first(log);
            }
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException | ExecutionException e) {
            LOG.debug("Failed to send deferred records to {}: {}", log, KafkaErrors.describe(e));
        }
    }

    private synchronized Optional<OutgoingRecord> first(Destination log) {
        return Optional.ofNullable(waiting.get(log)).map(Queue::peek);
    }

    /// The record may already have been dropped because the queue was full.
    private synchronized void sent(Destination log, OutgoingRecord one) {
        Queue<OutgoingRecord> queue = waiting.getOrDefault(log, new ArrayDeque<>());
        if (one.equals(queue.peek())) {
            queue.remove();
            size--;
        }
        if (queue.isEmpty()) {
            waiting.remove(log);
        }
    }

    @Override
    public void close() {
        if (size() > 0) {
            LOG.warn("Failed to send {} events and view copies before shutdown: their topic is unavailable", size());
        }
        thread.interrupt();
        try {
            // join fails on a thread that was never started
            if (thread.isAlive()) {
                thread.join(SHUTDOWN_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
