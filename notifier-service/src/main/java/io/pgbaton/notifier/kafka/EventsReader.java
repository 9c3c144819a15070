package io.pgbaton.notifier.kafka;

import io.micrometer.core.instrument.Timer;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.notifier.delivery.ReceivedRecord;
import io.pgbaton.notifier.dispatch.DeliveryMetrics;
import io.pgbaton.notifier.dispatch.OffsetTracker;
import io.pgbaton.notifier.dispatch.Outbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes events from the Kafka channel to the outbox. The channel delivers the next batch only after the outbox
/// has accepted the whole current one, and stays in its consumer group while it waits.
public final class EventsReader {

    private static final Logger LOG = LoggerFactory.getLogger(EventsReader.class);
    private static final Duration OFFER_INTERVAL = Duration.ofMillis(20);
    private static final Duration IDLE_PAUSE = Duration.ofMillis(100);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration LIVENESS_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration TOPIC_CHECK_INTERVAL = Duration.ofSeconds(2);

    private final KafkaConnection kafka;
    private final EventLogTracker logs;
    private final Outbox outbox;
    private final DeliveryMetrics counters;
    private final OffsetCommitter committer;
    private final AtomicBoolean commitRequested = new AtomicBoolean();
    private final AtomicBoolean idling = new AtomicBoolean();
    /// The records of the current batch that the outbox has not accepted yet. Guarded by `this`.
    private final List<ReceivedRecord> waiting = new ArrayList<>();

    private volatile Optional<EventsSource> source = Optional.empty();
    private volatile boolean running = true;
    private volatile boolean joined;
    private volatile boolean accessDenied;
    private volatile boolean coordinatorLost;
    private volatile boolean backpressured;
    private volatile long lastActivity = System.nanoTime();

    public EventsReader(
            KafkaConnection kafka,
            Outbox outbox,
            OffsetTracker offsetTracker,
            EventLogTable logTable,
            DeliveryMetrics counters) {
        this.kafka = kafka;
        this.outbox = outbox;
        this.counters = counters;
        this.logs = new EventLogTracker(kafka.topicInspector(), logTable, kafka.clock());
        this.committer = new OffsetCommitter(offsetTracker, logs, kafka.earliestEventTime());
    }

    /// Waits in the background until the events topic exists, then opens the channel.
    public void start(EventsSource channel) {
        Thread.ofPlatform().name("events-reader").daemon().start(() -> {
            if (kafka.awaitTopic(this::heartbeat)) {
                logs.awaitDatabase();
                source = Optional.of(channel);
                channel.open(this);
                watchTopic(channel);
            }
        });
    }

    /// A rebalance discards the batches that the channel has buffered, and [#assigned] then seeks in the new log.
    private void watchTopic(EventsSource channel) {
        while (running) {
            logs.synchronize();
            if (logs.checkGone() && logs.isReplaced()) {
                channel.runOnPollingThread(consumer -> {
                    if (logs.isReplaced() && !consumer.assignment().isEmpty()) {
                        consumer.enforceRebalance("the topic was replaced");
                    }
                });
            }
            LockSupport.parkNanos(TOPIC_CHECK_INTERVAL.toNanos());
        }
    }

    private boolean heartbeat() {
        lastActivity = System.nanoTime();
        return running;
    }

    /// Whether the reader has been active recently, regardless of Kafka's availability.
    public boolean isAlive() {
        return System.nanoTime() - lastActivity < LIVENESS_TIMEOUT.toNanos();
    }

    /// Whether the consumer has joined its group and is authorized to read the topic.
    public boolean isReady() {
        return joined && !accessDenied && !coordinatorLost;
    }

    /// Whether consumption is paused because the outbox is full.
    public boolean isBackpressured() {
        return backpressured;
    }

    /// Accepts a batch without blocking. The stage completes when the outbox has accepted all of it.
    public CompletionStage<Void> consume(ConsumerRecords<byte[], byte[]> records) {
        CompletableFuture<Void> taken = new CompletableFuture<>();
        List<ReceivedRecord> batch = new ArrayList<>(records.count());
        long generation = logs.current().generation();
        Timer readDelay = counters.readDelay();
        records.forEach(record -> {
            batch.add(EventDecoder.receive(record, generation, counters));
            readDelay.record(Duration.ofMillis(Math.max(0, kafka.clock().millis() - record.timestamp())));
        });
        synchronized (this) {
            waiting.addAll(batch);
        }
        Thread.ofVirtual().name("events-intake").start(() -> {
            try {
                filter(batch);
                handOver();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                taken.complete(null);
            }
        });
        return taken;
    }

    /// A consumer follows a replaced topic silently, from a wrong offset. Such a batch is dropped and read again
    /// after the rebalance. Events that were notified from an earlier log are skipped.
    private void filter(List<ReceivedRecord> batch) {
        boolean replaced = logs.isReplaced() || (logs.checkGone() && logs.isReplaced());
        Set<String> notified = logs.notifiedBefore(batch.stream()
                .flatMap(received -> received.event().stream())
                .map(ClusterEvent::id)
                .toList());
        synchronized (this) {
            if (replaced) {
                waiting.clear();
            }
            waiting.replaceAll(received -> new ReceivedRecord(
                    received.position(), received.event().filter(event -> !notified.contains(event.id()))));
        }
    }

    private void handOver() throws InterruptedException {
        while (running && !offer()) {
            idlePollingThread();
            Thread.sleep(OFFER_INTERVAL);
        }
        commitOffsets();
    }

    /// A paused channel polls every two milliseconds, which uses 10% of a core, so park its thread briefly.
    private void idlePollingThread() {
        source.ifPresent(channel -> {
            if (idling.compareAndSet(false, true)) {
                channel.runOnPollingThread(_ -> {
                    LockSupport.parkNanos(IDLE_PAUSE.toNanos());
                    idling.set(false);
                });
            }
        });
    }

    /// Offers the waiting records to the outbox and returns true if none are left.
    private boolean offer() throws InterruptedException {
        try {
            synchronized (this) {
                for (int taken = -1; taken != 0 && !waiting.isEmpty(); ) {
                    taken = outbox.accept(waiting);
                    waiting.subList(0, taken).clear();
                }
                backpressured = !waiting.isEmpty();
                return !backpressured;
            }
        } catch (RuntimeException e) {
            // The records are not marked as read, and later ones must not overtake them.
            LOG.error("Failed to process events, will retry: {}", e, e);
            Thread.sleep(RETRY_DELAY);
            return false;
        }
    }

    /// Handles a partition assignment. Runs on the polling thread.
    public synchronized void assigned(Consumer<?, ?> consumer) {
        while (running) {
            try {
                committer.seekAssigned(consumer);
                joined = joined || !consumer.assignment().isEmpty();
                return;
            } catch (WakeupException e) {
                throw e;
            } catch (KafkaException e) {
                // Without a start position, the channel would notify every event in the topic.
                LOG.warn(
                        "Failed to determine the start offsets in {}, will retry: {}",
                        Topic.EVENTS.topicName(),
                        KafkaErrors.describe(e));
                pause();
            }
        }
    }

    private void pause() {
        try {
            Thread.sleep(RETRY_DELAY);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            running = false;
        }
    }

    /// Handles revoked partitions; the new owner resumes from the committed offsets. Runs on the polling thread.
    public synchronized void revoked(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        Set<Integer> revokedPartitions = new HashSet<>();
        partitions.forEach(each -> revokedPartitions.add(each.partition()));
        waiting.removeIf(
                received -> revokedPartitions.contains(received.position().partition()));
        if (logs.checkGone()) {
            outbox.recordAll();
            committer.forget(partitions);
        } else {
            outbox.revoke(revokedPartitions);
            committer.commitAndRelease(consumer, partitions);
        }
    }

    /// Asks the polling thread to commit offsets, which also serves as its liveness check. Called periodically.
    public void commitOffsets() {
        source.ifPresent(channel -> {
            if (commitRequested.compareAndSet(false, true)) {
                channel.runOnPollingThread(this::commitOffsets);
            }
        });
    }

    private void commitOffsets(Consumer<?, ?> consumer) {
        commitRequested.set(false);
        lastActivity = System.nanoTime();
        committer.commit(consumer);
        Optional<String> refusal = committer.accessError(consumer);
        if (refusal.isPresent() && !accessDenied) {
            LOG.error(
                    "Cannot read {} because access was denied, will retry: {}",
                    Topic.EVENTS.topicName(),
                    refusal.get());
        }
        accessDenied = refusal.isPresent();
        coordinatorLost = committer.isCoordinatorLost();
    }

    /// Stops accepting events. The channel commits once more when it closes.
    public void stop() {
        running = false;
        logs.close();
        commitOffsets();
    }
}
