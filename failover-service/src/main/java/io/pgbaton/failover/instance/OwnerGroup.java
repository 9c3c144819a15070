package io.pgbaton.failover.instance;

import io.pgbaton.contracts.Topic;
import io.pgbaton.failover.kafka.KafkaSettings;
import io.pgbaton.kafka.BrokerList;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;

/// This instance's membership in the failover services' consumer group, which assigns the partitions. All topics
/// are partitioned alike, so the assignment of one topic applies to all. It reads no records.
final class OwnerGroup implements ConsumerRebalanceListener, AutoCloseable {

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Set<Integer> assigned = new TreeSet<>();
    private final Set<Integer> revoked = new TreeSet<>();
    private final Set<Integer> retained = new TreeSet<>();
    private final Duration lease;
    private final Metric heartbeatResponses;
    private boolean joined;
    private Object responseCount = 0.0;
    private long lastResponse = System.nanoTime();

    OwnerGroup(KafkaSettings settings, Duration session, Duration lease) {
        this.consumer = BrokerList.consumer(settings.member(session, lease));
        this.lease = lease;
        this.heartbeatResponses = consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("heartbeat-total"))
                .findFirst()
                .orElseThrow();
        consumer.subscribe(List.of(Topic.HEARTBEATS.topicName()), this);
    }

    /// Polls the group without blocking and returns the revoked partitions.
    Set<Integer> poll() {
        revoked.clear();
        consumer.poll(Duration.ZERO);
        rebalanceAfterCoordinatorLoss();
        return Set.copyOf(revoked);
    }

    /// A zone failure can take the group coordinator and another failover service at once. The new coordinator
    /// gives the dead member a full session, at least 6 s by default. A rebalance removes it sooner.
    private void rebalanceAfterCoordinatorLoss() {
        Object count = heartbeatResponses.metricValue();
        long now = System.nanoTime();
        if (!joined || !count.equals(responseCount)) {
            responseCount = count;
            lastResponse = now;
        } else if (now - lastResponse >= lease.toNanos()) {
            lastResponse = now;
            consumer.enforceRebalance("the group coordinator did not respond");
        }
    }

    /// The partitions that the group has assigned to this instance.
    Set<Integer> assigned() {
        return Set.copyOf(assigned);
    }

    /// The partitions of an expired session, until this instance has rejoined. A Kafka stall expires every session,
    /// and a new takeover would add its work to the backlog. If another instance takes them, it fences this one
    /// (rule O1).
    Set<Integer> retained() {
        return Set.copyOf(retained);
    }

    /// The assigned and the retained partitions, in order. No other instance is known to decide for them.
    List<Integer> claimed() {
        Set<Integer> all = new TreeSet<>(assigned);
        all.addAll(retained);
        return List.copyOf(all);
    }

    /// This instance's member ID; empty before it has joined.
    String member() {
        return consumer.groupMetadata().memberId();
    }

    /// Whether this instance has received an assignment, even an empty one.
    boolean hasJoined() {
        return joined;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        // another consumer reads these records, together with the decisions
        consumer.pause(partitions);
        for (TopicPartition partition : partitions) {
            // without a position, the consumer would connect to the partition's leader to look one up
            consumer.seek(partition, 0);
            assigned.add(partition.partition());
        }
        retained.clear();
        joined = true;
        lastResponse = System.nanoTime();
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            assigned.remove(partition.partition());
            revoked.add(partition.partition());
        }
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            assigned.remove(partition.partition());
            retained.add(partition.partition());
        }
    }

    /// Leaves the group, so that the other instances need not wait for the session timeout.
    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
    }
}
