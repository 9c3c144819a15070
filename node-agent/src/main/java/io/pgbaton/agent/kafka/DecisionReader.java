package io.pgbaton.agent.kafka;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.credentials.signing.ClusterFilter;
import io.pgbaton.kafka.BrokerList;
import io.pgbaton.kafka.ClockWatch;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.StartOffsets;
import io.pgbaton.kafka.VerifyingInterceptor;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads this cluster's partition of the decision log: first up to its end (rule R1), then continuously. Reconnects
/// after Kafka outages.
public final class DecisionReader implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(DecisionReader.class);
    private static final Duration POLL = Duration.ofSeconds(5);

    /// Short, because the partition may end in a transaction marker, which advances the position without ending the
    /// poll.
    private static final Duration POLL_CATCHING_UP = Duration.ofMillis(20);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration EXPIRY_CHECK = Duration.ofSeconds(20);

    /// Short, because no decision is read meanwhile.
    private static final Duration EXPIRY_TIMEOUT = Duration.ofMillis(500);

    /// The failover service writes each view daily, and reads no further back than this (rule O5).
    private static final Duration OLDEST_VIEW = Duration.ofDays(2);

    /// Low, because most records of a large fleet belong to other clusters.
    private static final long FULL_READ_RECORDS = 2_000;

    private static final long WARNING_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final KafkaEndpoint kafka;
    private final byte[] key;
    private final String client;
    private final Listener listener;
    private final Clock clock;
    private final AtomicLong malformed = new AtomicLong();
    private final AtomicLong unknown = new AtomicLong();
    private final AtomicLong restarts = new AtomicLong();
    private long lastWaitWarning = System.nanoTime() - WARNING_INTERVAL_NANOS;
    private long lastIgnoreWarning = lastWaitWarning;
    private boolean caughtUp;
    private volatile boolean replaced;
    private boolean filtering = true;

    /// Where the next consumer resumes delivery, after reading the earlier records only to verify them.
    private long resumeAt;

    /// The offset after the last record that the listener has received.
    private long delivered;

    /// The last record with this cluster's view, while the decision log is expected to retain it.
    private @Nullable ViewRecord lastView;

    private record ViewRecord(long offset, Instant written) {}

    /// Receives each decision, and one notification when the reader has caught up.
    public interface Listener {
        void read(Decision decision);

        /// Whether `claim` would be valid as the next record in the decision log.
        boolean upholds(Decision.Claim claim);

        /// Returns the latest view read so far, which has version 0 if there is none.
        ClusterView view();

        /// Called after all records of one poll have been delivered.
        void batchEnded();

        void caughtUp();

        /// Whether the decision log has no view of this cluster although this node has already joined a term.
        boolean lacksView();

        /// Called when the decision log was recreated, truncated or has expired. The next view replaces the
        /// current one (rule O6).
        void logLost();
    }

    DecisionReader(KafkaEndpoint kafka, ClusterId cluster, String client, Listener listener, Clock clock) {
        this.kafka = kafka;
        this.key = cluster.name().getBytes(StandardCharsets.UTF_8);
        this.client = client;
        this.listener = listener;
        this.clock = clock;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            ClusterFilter filter = new ClusterFilter(key);
            try (KafkaConsumer<byte[], byte[]> consumer = open(filter);
                    var _ = ClockWatch.of(consumer)) {
                follow(consumer, filter);
            } catch (InterruptException e) {
                Thread.currentThread().interrupt();
            } catch (WakeupException _) {
                LOG.info("The clock was set back; reconnecting to Kafka");
                resumeAt = delivered;
            } catch (OffsetOutOfRangeException e) {
                restarts.incrementAndGet();
                onLogLost("offset " + e.offsetOutOfRangePartitions().values() + " no longer exists");
            } catch (KafkaException e) {
                logWaiting(KafkaErrors.describe(e));
                Pause.millis(500);
            }
        }
    }

    /// Restarts reading from the beginning of a recreated topic. Thread-safe.
    void reopen() {
        replaced = true;
    }

    /// How often the reader has started again because its offset no longer existed.
    long restarts() {
        return restarts.get();
    }

    private void onLogLost(String reason) {
        LOG.warn("The decision log was lost or has expired: {}.", reason);
        lastView = null;
        listener.logLost();
    }

    private KafkaConsumer<byte[], byte[]> open(ClusterFilter filter) {
        AgentKafkaSettings.requireBroker(kafka);
        Map<String, Object> settings = AgentKafkaSettings.consumer(kafka, client);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        if (filtering) {
            settings.put(VerifyingInterceptor.FILTER, filter);
        }
        return BrokerList.consumer(settings);
    }

    private void follow(KafkaConsumer<byte[], byte[]> consumer, ClusterFilter filter) {
        delivered = resumeAt;
        resumeAt = 0;
        Placement placement = placement(consumer);
        while (placement == null) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            // Keep the connection: a fleet's TLS handshakes would overload brokers that are creating the topics.
            delivered = 0;
            placement = placement(consumer);
        }
        TopicPartition partition = new TopicPartition(Topic.DECISIONS.topicName(), placement.partitionOf(key));
        consumer.assign(List.of(partition));
        Map<TopicPartition, Long> ends = consumer.endOffsets(List.of(partition));
        long end = Objects.requireNonNull(ends.get(partition), "no end of " + partition);
        StartOffsets.ofDecisions(consumer, ends, FULL_READ_RECORDS, clock.instant(), REQUEST_TIMEOUT)
                .forEach(consumer::seek);
        long checkedAt = System.nanoTime();
        while (!Thread.currentThread().isInterrupted()) {
            if (replaced) {
                replaced = false;
                onLogLost("its topic was recreated");
                return;
            }
            if (System.nanoTime() - checkedAt >= EXPIRY_CHECK.toNanos()) {
                checkedAt = System.nanoTime();
                checkExpiry(consumer, partition);
                // The failover service adds partitions to a topic that a broker created automatically.
                if (lastView == null && !placement.equals(placement(consumer))) {
                    return;
                }
            }
            if (!caughtUp && consumer.position(partition) >= end) {
                caughtUp = true;
                LOG.info("Caught up with the decision log (offset {})", end);
                listener.caughtUp();
            }
            for (ConsumerRecord<byte[], byte[]> consumed : consumer.poll(caughtUp ? POLL : POLL_CATCHING_UP)) {
                if (consumed.offset() >= delivered && Arrays.equals(key, consumed.key())) {
                    delivered = consumed.offset() + 1;
                    decode(placement, consumed);
                }
            }
            listener.batchEnded();
            if (filter.isAmbiguous()) {
                LOG.warn("{} has replayed or forged records. Verifying the records of all its clusters.", partition);
                filtering = false;
                resumeAt = delivered;
                return;
            }
        }
    }

    private void checkExpiry(KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition) {
        ViewRecord view = lastView;
        if (view == null || !caughtUp) {
            return;
        }
        try {
            long first = consumer.beginningOffsets(List.of(partition), EXPIRY_TIMEOUT)
                    .getOrDefault(partition, 0L);
            if (first > view.offset() || view.written().plus(OLDEST_VIEW).isBefore(clock.instant())) {
                onLogLost("the last view of this cluster, at offset " + view.offset() + ", has expired");
            }
        } catch (TimeoutException e) {
            LOG.debug("Failed to read the first offset of {}: {}", partition, KafkaErrors.describe(e));
        }
    }

    private @Nullable Placement placement(KafkaConsumer<byte[], byte[]> consumer) {
        List<PartitionInfo> partitions = consumer.partitionsFor(Topic.DECISIONS.topicName());
        if (partitions == null || partitions.isEmpty()) {
            logWaiting("topic " + Topic.DECISIONS.topicName() + " does not exist yet");
            Pause.millis(500);
            return null;
        }
        return new Placement(partitions.size());
    }

    private void decode(Placement placement, ConsumerRecord<byte[], byte[]> consumed) {
        switch (placement.read(consumed.key(), consumed.partition(), consumed.value(), Decision.class)) {
            case JsonCodec.Known<Decision>(Decision decision) -> dispatch(decision, consumed);
            case JsonCodec.Unknown<Decision>(String type) -> {
                if (unknown.incrementAndGet() == 1) {
                    LOG.info("Ignoring decisions of unknown type \"{}\", which come from a newer version", type);
                }
            }
            case JsonCodec.Malformed<Decision>(String reason) -> ignore("a malformed", consumed, reason);
            case JsonCodec.Misplaced<Decision>(String reason) -> ignore("a misplaced", consumed, reason);
        }
    }

    /// Delivers a decision. A failure must not stop the reader, or no later decision would be processed.
    private void dispatch(Decision decision, ConsumerRecord<byte[], byte[]> consumed) {
        try {
            listener.read(decision);
            if (decision instanceof Decision.ViewChanged changed
                    && changed.view().equals(listener.view())) {
                lastView = new ViewRecord(consumed.offset(), Instant.ofEpochMilli(consumed.timestamp()));
            }
        } catch (RuntimeException e) {
            ignore("an invalid", consumed, e.toString());
        }
    }

    /// Counts an ignored record and logs a rate-limited warning.
    private void ignore(String kind, ConsumerRecord<byte[], byte[]> consumed, String reason) {
        malformed.incrementAndGet();
        long now = System.nanoTime();
        if (now - lastIgnoreWarning >= WARNING_INTERVAL_NANOS) {
            lastIgnoreWarning = now;
            LOG.warn(
                    "Ignored {} record at {}-{} offset {}: {}",
                    kind,
                    consumed.topic(),
                    consumed.partition(),
                    consumed.offset(),
                    reason);
        }
    }

    private void logWaiting(String reason) {
        long now = System.nanoTime();
        if (now - lastWaitWarning >= WARNING_INTERVAL_NANOS) {
            lastWaitWarning = now;
            LOG.warn("Waiting for Kafka at {}: {}", kafka.bootstrapServers(), reason);
        }
    }

    long malformedCount() {
        return malformed.get();
    }

    long unknownCount() {
        return unknown.get();
    }
}
