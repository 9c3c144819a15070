package io.pgbaton.fleet.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Reads the committed records of all partitions of one topic. Not thread-safe.
public final class CommittedReader implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final KafkaConsumer<String, byte[]> consumer;
    private final Topic topic;

    /// Does not contact Kafka. Call [#seekToBeginning] before reading.
    public CommittedReader(Map<String, Object> kafka, Topic topic) {
        this.topic = topic;
        Map<String, Object> settings = new HashMap<>(kafka);
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        this.consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer());
    }

    /// Opens a reader at the start of `topic`, with the connection and authentication settings in `kafka`.
    public static CommittedReader fromBeginning(Map<String, Object> kafka, Topic topic) {
        CommittedReader reader = new CommittedReader(kafka, topic);
        reader.seekToBeginning();
        return reader;
    }

    /// Opens a reader at the current end of `topic`.
    public static CommittedReader fromNow(Map<String, Object> kafka, Topic topic) {
        CommittedReader reader = new CommittedReader(kafka, topic);
        List<TopicPartition> partitions = reader.assign();
        reader.consumer.seekToEnd(partitions);
        partitions.forEach(reader.consumer::position);
        return reader;
    }

    /// Reassigns the partitions and seeks to their start. The topic may have been deleted and re-created.
    public void seekToBeginning() {
        consumer.seekToBeginning(assign());
    }

    private List<TopicPartition> assign() {
        List<TopicPartition> partitions = consumer.partitionsFor(topic.topicName(), TIMEOUT).stream()
                .map(info -> new TopicPartition(info.topic(), info.partition()))
                .toList();
        if (partitions.isEmpty()) {
            throw new FleetException(topic.topicName() + " did not appear within " + TIMEOUT.toSeconds() + " s");
        }
        consumer.assign(partitions);
        return partitions;
    }

    public ConsumerRecords<String, byte[]> poll(Duration timeout) {
        return consumer.poll(timeout);
    }

    /// Returns the end offset of each partition.
    public Map<TopicPartition, Long> ends() {
        return consumer.endOffsets(consumer.assignment(), TIMEOUT);
    }

    /// Returns the records with `key` up to the current end.
    public List<ConsumerRecord<String, byte[]>> readToEnd(String key) {
        return readToEnd(Set.of(key));
    }

    /// Returns the records with any of `keys` up to the current end.
    public List<ConsumerRecord<String, byte[]>> readToEnd(Set<String> keys) {
        List<ConsumerRecord<String, byte[]>> records = new ArrayList<>();
        Map<TopicPartition, Long> ends = ends();
        Deadline deadline = Deadline.in(TIMEOUT);
        while (!deadline.isExpired()
                && ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            for (ConsumerRecord<String, byte[]> record : poll(Duration.ofMillis(200))) {
                if (record.key() != null && keys.contains(record.key())) {
                    records.add(record);
                }
            }
        }
        return records;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
