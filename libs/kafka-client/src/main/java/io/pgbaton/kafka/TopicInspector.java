package io.pgbaton.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/// Looks up topic IDs, which Kafka's consumer does not expose. A topic gets a new ID whenever it is created, so a
/// changed ID means that offsets from before are meaningless: Kafka lost its data, the topic was recreated, or this
/// is another Kafka cluster.
///
/// Thread-safe. Lookups block, and throw a `KafkaException` if Kafka is unavailable or the topic does not exist.
public final class TopicInspector implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private final KeptAdmin admin;

    public TopicInspector(KafkaEndpoint bus, String client) {
        this.admin = new KeptAdmin(ClientSettings.admin(bus, client));
    }

    /// A topic's ID and its number of partitions.
    public record TopicLog(String id, int partitions) {}

    public TopicLog describe(String topic) {
        return describe(topic, TIMEOUT);
    }

    public TopicLog describe(String topic, Duration timeout) {
        DescribeTopicsOptions options = new DescribeTopicsOptions().timeoutMs((int) timeout.toMillis());
        TopicDescription description = Objects.requireNonNull(
                await(admin.get().describeTopics(List.of(topic), options).allTopicNames())
                        .get(topic));
        return new TopicLog(
                description.topicId().toString(), description.partitions().size());
    }

    /// Whether the topic is long enough for these next-to-read offsets, by partition. If it is not, they were taken
    /// from another log. This is the only check possible for offsets that were stored without a topic ID.
    public boolean reaches(String topic, Map<Integer, Long> offsets) {
        if (offsets.isEmpty()) {
            return true;
        }
        int partitions = describe(topic).partitions();
        if (offsets.keySet().stream().anyMatch(partition -> partition >= partitions)) {
            return false;
        }
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        offsets.keySet().forEach(partition -> latest.put(new TopicPartition(topic, partition), OffsetSpec.latest()));
        return await(admin.get().listOffsets(latest).all()).entrySet().stream()
                .allMatch(end -> end.getValue().offset()
                        >= offsets.getOrDefault(end.getKey().partition(), 0L));
    }

    /// The admin client's own timeout bounds the wait.
    private static <T> T await(KafkaFuture<T> response) {
        try {
            return response.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e);
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
