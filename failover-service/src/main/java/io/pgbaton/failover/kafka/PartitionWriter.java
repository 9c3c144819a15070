package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.run.Journal;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.Producers;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the transactions of one partition under a dedicated transactional ID. Opening it fences the previous
/// owner and aborts its transaction (rule O1). Used by one thread at a time.
final class PartitionWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionWriter.class);

    /// Limits how long an event or a view copy can delay an election.
    private static final Duration SECONDARY_TIMEOUT = Duration.ofMillis(500);
    /// Allows for one request to a broker that is gone.
    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(2);

    private static final Set<Topic> SECONDARY_TOPICS = Set.of(Topic.VIEWS, Topic.EVENTS);

    private final KafkaSettings settings;
    private final int partition;
    private final DeferredRecords backlog;
    /// Topics to leave out of the next transaction, because they may have caused the last one to fail.
    private final Set<Topic> refused = EnumSet.noneOf(Topic.class);
    private volatile String failure = "";
    private volatile State state = State.OPENING;
    private volatile boolean released;
    private Producers.@Nullable Refreshable producer;
    /// When the last transaction started; null if a warm-up is due.
    private volatile @Nullable MonotonicTime lastUsed;

    private enum State {
        OPENING,
        OPEN,
        /// Another instance has taken the partition over: this writer never opens again.
        FENCED
    }

    PartitionWriter(KafkaSettings settings, int partition, DeferredRecords backlog) {
        this.settings = settings;
        this.partition = partition;
        this.backlog = backlog;
    }

    /// Why the last transaction failed; empty when it was stored.
    String failure() {
        return failure;
    }

    /// Whether this writer is open and every previous owner is fenced.
    boolean isHealthy() {
        return state == State.OPEN;
    }

    boolean isFenced() {
        return state == State.FENCED;
    }

    /// Prevents further attempts to open, because a late attempt would fence the partition's next owner.
    void release() {
        released = true;
    }

    /// Retries until the writer is open or released, or its thread is interrupted.
    synchronized void open(KafkaBackoff delay) throws InterruptedException {
        state = State.OPENING;
        closeProducer();
        while (state != State.OPEN && !released) {
            try {
                producer().initTransactions();
                state = State.OPEN;
            } catch (TimeoutException e) {
                // keep the producer: a new one would restart the wait for a new broker's coordinator
                delay.afterFailure("failed to initialize transactions for partition " + partition, e);
            } catch (KafkaException e) {
                closeProducer();
                delay.afterFailure("failed to initialize transactions for partition " + partition, e);
            }
        }
    }

    private KafkaProducer<byte[], byte[]> producer() {
        if (producer == null) {
            producer = Producers.refreshable(settings.transactional(partition));
        }
        return producer.producer();
    }

    void requestWarmUp() {
        lastUsed = null;
    }

    /// Runs an aborted transaction if the partition has been idle for `delay`. This opens the client and broker
    /// connections and loads the code that the next transaction needs.
    ///
    /// The transaction writes a tombstone with an empty key to the views topic. It avoids the decision log, where
    /// an open transaction would block every claim.
    synchronized void warmUp(Duration delay, KafkaBackoff backoff) throws InterruptedException {
        if (producer == null || state != State.OPEN || released || !isIdleFor(delay) || !areAllTopicsWritable()) {
            return;
        }
        KafkaProducer<byte[], byte[]> open = producer.producer();
        lastUsed = new MonotonicTime(System.nanoTime());
        try {
            if (!producer.refresh(METADATA_TIMEOUT)) {
                return;
            }
            for (Topic topic : List.of(Topic.DECISIONS, Topic.VIEWS, Topic.EVENTS)) {
                var _ = open.partitionsFor(topic.topicName());
            }
            open.beginTransaction();
            var _ = open.send(new ProducerRecord<>(Topic.VIEWS.topicName(), partition, new byte[0], null));
            open.flush();
            open.abortTransaction();
            failure = "";
        } catch (KafkaException e) {
            if (isFencing(e)) {
                fenced();
            } else {
                // the producer may be unusable, so replace it before a real transaction needs it
                LOG.debug("Reopening the writer of partition {}: {}", partition, KafkaErrors.describe(e));
                open(backoff);
            }
        }
    }

    /// The warm-up would block on an unavailable topic and delay real decisions.
    private boolean areAllTopicsWritable() {
        return writableTopics().equals(SECONDARY_TOPICS);
    }

    private boolean isIdleFor(Duration delay) {
        MonotonicTime last = lastUsed;
        return last == null || new MonotonicTime(System.nanoTime()).since(last).compareTo(delay) >= 0;
    }

    /// Returns empty if another instance has taken over the partition. The batch was then either not written, or
    /// written before that instance started to read.
    synchronized Optional<Journal.Outcome> write(List<Journal.Entry> batch, KafkaBackoff delay)
            throws InterruptedException {
        if (producer == null) {
            open(delay);
            return Optional.of(new Journal.Dropped(partition));
        }
        lastUsed = new MonotonicTime(System.nanoTime());
        try {
            long endOffset = store(producer.producer(), batch);
            failure = "";
            return Optional.of(new Journal.Stored(partition, endOffset));
        } catch (KafkaException | ExecutionException e) {
            return recover(e, delay);
        }
    }

    /// Writes the batch in one transaction. Decisions never wait for the secondary topics: if one of them fails,
    /// the transaction is repeated without it and its records are deferred.
    private long store(KafkaProducer<byte[], byte[]> open, List<Journal.Entry> batch)
            throws ExecutionException, InterruptedException {
        List<OutgoingRecord> secondary = OutgoingRecord.secondaryOf(batch, partition);
        while (true) {
            Set<Topic> writableTopics = writableTopics();
            List<OutgoingRecord> with = secondary.stream()
                    .filter(each -> writableTopics.contains(each.topic()))
                    .toList();
            open.beginTransaction();
            List<Future<RecordMetadata>> decisions = send(open, OutgoingRecord.decisionsOf(batch, partition));
            List<Future<RecordMetadata>> acknowledgments = send(open, with);
            // on another thread, because flush also waits for the secondary topics
            Thread.ofVirtual().name("pgbaton-flush").start(open::flush);
            long endOffset = endOf(decisions);
            Set<Topic> failedTopics = failedTopics(with, acknowledgments);
            if (failedTopics.isEmpty()) {
                open.commitTransaction();
                backlog.add(secondary.stream()
                        .filter(each -> !writableTopics.contains(each.topic()))
                        .toList());
                refused.clear();
                return endOffset;
            }
            LOG.warn(
                    "Failed to write to partition {} of {}; storing the decisions and deferring those records",
                    partition,
                    failedTopics);
            refused.addAll(failedTopics);
            open.abortTransaction();
        }
    }

    private Set<Topic> writableTopics() {
        Set<Topic> writableTopics = EnumSet.copyOf(SECONDARY_TOPICS);
        writableTopics.removeIf(topic -> refused.contains(topic) || !backlog.isClear(topic, partition));
        return writableTopics;
    }

    private static List<Future<RecordMetadata>> send(KafkaProducer<byte[], byte[]> open, List<OutgoingRecord> records) {
        return records.stream().map(each -> open.send(each.record())).toList();
    }

    private static long endOf(List<Future<RecordMetadata>> decisions) throws ExecutionException, InterruptedException {
        long endOffset = 0;
        for (Future<RecordMetadata> decision : decisions) {
            endOffset = Math.max(endOffset, decision.get().offset() + 1);
        }
        return endOffset;
    }

    /// Returns the topics that have not acknowledged their records within [#SECONDARY_TIMEOUT] after the decisions.
    private static Set<Topic> failedTopics(List<OutgoingRecord> secondary, List<Future<RecordMetadata>> acknowledgments)
            throws ExecutionException, InterruptedException {
        Set<Topic> failedTopics = EnumSet.noneOf(Topic.class);
        long until = System.nanoTime() + SECONDARY_TIMEOUT.toNanos();
        for (int each = 0; each < acknowledgments.size(); each++) {
            try {
                var _ = acknowledgments.get(each).get(Math.max(0, until - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (java.util.concurrent.TimeoutException _) {
                failedTopics.add(secondary.get(each).topic());
            } catch (ExecutionException e) {
                if (isFencing(e)) {
                    throw e;
                }
                failedTopics.add(secondary.get(each).topic());
            }
        }
        return failedTopics;
    }

    /// The outcome is unknown, and an open transaction would block every reader. Reopening the writer ends it.
    private Optional<Journal.Outcome> recover(Exception cause, KafkaBackoff delay) throws InterruptedException {
        if (isFencing(cause)) {
            fenced();
            return Optional.empty();
        }
        LOG.warn(
                "Failed to commit a transaction on partition {}, reading the decision log again: {}",
                partition,
                KafkaErrors.describe(cause));
        failure = KafkaErrors.describe(cause);
        // whatever the cause, a secondary topic must not make the next decision fail
        refused.addAll(SECONDARY_TOPICS);
        delay.reset();
        open(delay);
        return Optional.of(new Journal.Uncertain(partition));
    }

    private void fenced() {
        state = State.FENCED;
        closeProducer();
        LOG.warn(
                "Partition {} was taken over by another failover service; discarding the pending decisions", partition);
    }

    private static boolean isFencing(Throwable cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof ProducerFencedException || each instanceof InvalidProducerEpochException) {
                return true;
            }
        }
        return false;
    }

    private void closeProducer() {
        if (producer != null) {
            try {
                producer.producer().close(Duration.ofSeconds(1));
            } catch (InterruptException _) {
                // the service is stopping; the producer has then closed without waiting
                Thread.currentThread().interrupt();
            }
            producer = null;
        }
    }

    @Override
    public synchronized void close() {
        closeProducer();
    }
}
