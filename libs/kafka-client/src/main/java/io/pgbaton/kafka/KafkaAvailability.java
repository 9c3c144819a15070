package io.pgbaton.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// Checks in the background that every partition of a topic is usable. A consumer cannot detect an outage,
/// because it looks like an idle topic.
public final class KafkaAvailability implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /// Kafka needs almost this long to replace a lost broker as leader.
    private static final Duration TOLERANCE = Duration.ofSeconds(15);

    private final KafkaEndpoint bus;
    private final String topic;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("pgbaton-kafka-probe").unstarted(this::run);

    private volatile boolean reached;
    private volatile Optional<String> problem = Optional.empty();
    private OptionalLong failingSince = OptionalLong.empty();

    public KafkaAvailability(KafkaEndpoint bus, String topic) {
        this.bus = bus;
        this.topic = topic;
    }

    public void start() {
        thread.start();
    }

    /// False during an outage, and before the first successful check.
    public boolean isUp() {
        return reached && problem.isEmpty();
    }

    /// Describes an outage that has lasted longer than a leader election.
    public Optional<String> problem() {
        return problem;
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(INTERVAL);
                checkUntilFailure();
            }
        } catch (InterruptedException | InterruptException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Each call uses a new client, because Kafka may return with other brokers.
    private void checkUntilFailure() throws InterruptedException {
        try (Admin admin = Admin.create(ClientSettings.admin(bus, "pgbaton-probe"));
                var _ = ClockWatch.of(admin)) {
            while (!Thread.currentThread().isInterrupted()) {
                check(admin);
                failingSince = OptionalLong.empty();
                problem = Optional.empty();
                reached = true;
                Thread.sleep(INTERVAL);
            }
        } catch (ExecutionException | KafkaException e) {
            long now = System.nanoTime();
            failingSince = OptionalLong.of(failingSince.orElse(now));
            if (now - failingSince.getAsLong() >= TOLERANCE.toNanos()) {
                problem = Optional.of("Kafka is unreachable, and automatic failover is unavailable. Failed to access "
                        + topic + " at " + bus.bootstrapServers() + ": " + KafkaErrors.describe(e));
            }
        }
    }

    private void check(Admin admin) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (TopicPartitionInfo partition : partitions(admin)) {
            // with three or more replicas, a write needs two
            if (partition.replicas().size() > 2 && partition.isr().size() < 2) {
                throw new KafkaException("partition " + partition.partition() + " has too few in-sync replicas");
            }
            ends.put(new TopicPartition(topic, partition.partition()), OffsetSpec.latest());
        }
        // a broker without a controller keeps reporting dead leaders
        admin.listOffsets(ends).all().get();
    }

    /// A missing topic is not an outage: the failover service creates it.
    private List<TopicPartitionInfo> partitions(Admin admin) throws ExecutionException, InterruptedException {
        try {
            return admin.describeTopics(List.of(topic))
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .partitions();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return List.of();
            }
            throw e;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
