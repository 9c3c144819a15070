package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.run.Journal;
import io.pgbaton.failover.topic.KafkaBackoff;
import io.pgbaton.failover.topic.KafkaSettings;
import io.pgbaton.kafka.BusProblem;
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
    private static final Duration NEWS_PATIENCE = Duration.ofMillis(500);
    /// Allows for one request to a broker that is gone.
    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(2);

    private static final Set<Topic> NEWS = Set.of(Topic.VIEWS, Topic.EVENTS);

    private final KafkaSettings settings;
    private final int partition;
    private final DeferredRecords backlog;
    /// Topics to leave out of the next transaction, because they may have caused the last one to fail.
    private final Set<Topic> refused = EnumSet.noneOf(Topic.class);
    private volatile String failure = "";
    private volatile State state = State.OPENING;
    private volatile boolean released;
    private Producers.@Nullable Refreshable producer;
    /// When the last transaction started; null before the first.
    private @Nullable MonotonicTime lastUsed;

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
    synchronized void open(KafkaBackoff patience) throws InterruptedException {
        state = State.OPENING;
        end();
        while (state != State.OPEN && !released) {
            try {
                producer().initTransactions();
                state = State.OPEN;
            } catch (TimeoutException e) {
                // keep the producer: a new one would restart the wait for a new broker's coordinator
                patience.afterFailure("failed to initialize transactions for partition " + partition, e);
            } catch (KafkaException e) {
                end();
                patience.afterFailure("failed to initialize transactions for partition " + partition, e);
            }
        }
    }

    private KafkaProducer<byte[], byte[]> producer() {
        if (producer == null) {
            producer = Producers.refreshable(settings.transactional(partition));
        }
        return producer.producer();
    }

    /// Runs an aborted transaction if the partition has been idle for `delay`. This opens the client and broker
    /// connections and loads the code that the next transaction needs.
    ///
    /// The transaction writes a tombstone with an empty key to the views topic. It avoids the decision log, where
    /// an open transaction would block every claim.
    synchronized void rehearse(Duration patience, KafkaBackoff after) throws InterruptedException {
        if (producer == null || state != State.OPEN || released || !isIdleFor(patience) || !isWhole()) {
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
                LOG.debug("Reopening the writer of partition {}: {}", partition, BusProblem.of(e));
                open(after);
            }
        }
    }

    /// The warm-up would block on an unavailable topic and delay real decisions.
    private boolean isWhole() {
        return taking().equals(NEWS);
    }

    private boolean isIdleFor(Duration patience) {
        MonotonicTime last = lastUsed;
        return last == null || new MonotonicTime(System.nanoTime()).since(last).compareTo(patience) >= 0;
    }

    /// Returns empty if another instance has taken over the partition. The batch was then either not written, or
    /// written before that instance started to read.
    synchronized Optional<Journal.Outcome> write(List<Journal.Entry> batch, KafkaBackoff patience)
            throws InterruptedException {
        if (producer == null) {
            open(patience);
            return Optional.of(new Journal.Dropped(partition));
        }
        lastUsed = new MonotonicTime(System.nanoTime());
        try {
            long end = store(producer.producer(), batch);
            failure = "";
            return Optional.of(new Journal.Stored(partition, end));
        } catch (KafkaException | ExecutionException e) {
            return recover(e, patience);
        }
    }

    /// Writes the batch in one transaction. Decisions never wait for the secondary topics: if one of them fails,
    /// the transaction is repeated without it and its records are deferred.
    private long store(KafkaProducer<byte[], byte[]> open, List<Journal.Entry> batch)
            throws ExecutionException, InterruptedException {
        List<OutgoingRecord> news = OutgoingRecord.newsOf(batch, partition);
        while (true) {
            Set<Topic> taking = taking();
            List<OutgoingRecord> with =
                    news.stream().filter(each -> taking.contains(each.topic())).toList();
            open.beginTransaction();
            List<Future<RecordMetadata>> decisions = send(open, OutgoingRecord.decisionsOf(batch, partition));
            List<Future<RecordMetadata>> told = send(open, with);
            long end = endOf(decisions);
            Set<Topic> refusing = refusing(with, told);
            if (refusing.isEmpty()) {
                open.commitTransaction();
                backlog.add(news.stream()
                        .filter(each -> !taking.contains(each.topic()))
                        .toList());
                refused.clear();
                return end;
            }
            LOG.warn("Failed to write to partition {} of {}; storing the decisions and deferring those records", partition, refusing);
            refused.addAll(refusing);
            open.abortTransaction();
        }
    }

    private Set<Topic> taking() {
        Set<Topic> taking = EnumSet.copyOf(NEWS);
        taking.removeIf(topic -> refused.contains(topic) || !backlog.isClear(topic, partition));
        return taking;
    }

    private static List<Future<RecordMetadata>> send(KafkaProducer<byte[], byte[]> open, List<OutgoingRecord> records) {
        return records.stream().map(each -> open.send(each.record())).toList();
    }

    private static long endOf(List<Future<RecordMetadata>> decisions) throws ExecutionException, InterruptedException {
        long end = 0;
        for (Future<RecordMetadata> decision : decisions) {
            end = Math.max(end, decision.get().offset() + 1);
        }
        return end;
    }

    /// Returns the topics that have not acknowledged their records within [#NEWS_PATIENCE] after the decisions.
    private static Set<Topic> refusing(List<OutgoingRecord> news, List<Future<RecordMetadata>> told)
            throws ExecutionException, InterruptedException {
        Set<Topic> refusing = EnumSet.noneOf(Topic.class);
        long until = System.nanoTime() + NEWS_PATIENCE.toNanos();
        for (int each = 0; each < told.size(); each++) {
            try {
                var _ = told.get(each).get(Math.max(0, until - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (java.util.concurrent.TimeoutException _) {
                refusing.add(news.get(each).topic());
            } catch (ExecutionException e) {
                if (isFencing(e)) {
                    throw e;
                }
                refusing.add(news.get(each).topic());
            }
        }
        return refusing;
    }

    /// The outcome is unknown, and an open transaction would block every reader. Reopening the writer ends it.
    private Optional<Journal.Outcome> recover(Exception why, KafkaBackoff patience) throws InterruptedException {
        if (isFencing(why)) {
            fenced();
            return Optional.empty();
        }
        LOG.warn("Failed to commit a transaction on partition {}, reading the decision log again: {}", partition, BusProblem.of(why));
        failure = BusProblem.of(why);
        // whatever the cause, a secondary topic must not make the next decision fail
        refused.addAll(NEWS);
        patience.reset();
        open(patience);
        return Optional.of(new Journal.Uncertain(partition));
    }

    private void fenced() {
        state = State.FENCED;
        end();
        LOG.warn("Partition {} was taken over by another failover service; discarding the pending decisions", partition);
    }

    private static boolean isFencing(Throwable why) {
        for (Throwable each = why; each != null; each = each.getCause()) {
            if (each instanceof ProducerFencedException || each instanceof InvalidProducerEpochException) {
                return true;
            }
        }
        return false;
    }

    private void end() {
        if (producer != null) {
            producer.producer().close(Duration.ofSeconds(1));
            producer = null;
        }
    }

    @Override
    public synchronized void close() {
        end();
    }
}
