package io.pgbaton.fleet.chaos;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.kafka.CommittedReader;
import io.pgbaton.fleet.process.Deadline;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Inspects Kafka and injects faults into it with administrator permissions.
public final class KafkaFaults {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Map<String, Object> kafka;
    private final String cluster;

    /// Creates an instance from the connection and authentication settings in `kafka`.
    KafkaFaults(Map<String, Object> kafka, String cluster) {
        this.kafka = kafka;
        this.cluster = cluster;
    }

    /// Republishes all decisions about the cluster in order, with their signatures, as a faulty tool or a mirrored
    /// topic would. Returns the number of records.
    public int replayDecisions() {
        List<ConsumerRecord<String, byte[]>> records;
        try (CommittedReader decisions = decisions()) {
            records = decisions.readToEnd(cluster);
        }
        try (KafkaProducer<String, byte[]> producer = producer()) {
            send(
                    producer,
                    records.stream()
                            .map(record -> new ProducerRecord<>(
                                    record.topic(), record.partition(), record.key(), record.value(), record.headers()))
                            .toList());
        }
        return records.size();
    }

    /// Writes malformed records to every topic, with the cluster's key and without a key.
    public void poison() {
        byte[] garbage = "{\"type\":\"promote\",\"node\":".getBytes(StandardCharsets.UTF_8);
        List<ProducerRecord<String, byte[]>> records = new ArrayList<>();
        for (Topic topic : Topic.values()) {
            records.add(new ProducerRecord<>(topic.topicName(), cluster, garbage));
            records.add(new ProducerRecord<>(topic.topicName(), cluster, new byte[] {0, 1, 2}));
            if (topic != Topic.VIEWS) {
                // A compacted topic rejects records without a key.
                records.add(new ProducerRecord<>(topic.topicName(), garbage));
            }
        }
        try (KafkaProducer<String, byte[]> producer = producer()) {
            send(producer, records);
        }
    }

    /// Doubles the partition count of every topic. Keys would move if a producer used Kafka's default partitioner.
    public void doublePartitions() {
        try (Admin admin = admin()) {
            Map<String, Integer> counts = get(admin.describeTopics(List.of(Topic.values()).stream()
                                    .map(Topic::topicName)
                                    .toList())
                            .allTopicNames())
                    .values()
                    .stream()
                    .collect(Collectors.toMap(
                            topic -> topic.name(), topic -> topic.partitions().size()));
            Map<String, NewPartitions> increases = new HashMap<>();
            counts.forEach((topic, count) -> increases.put(topic, NewPartitions.increaseTo(2 * count)));
            get(admin.createPartitions(increases).all());
        }
    }

    public void removeTopics(List<Topic> topics) {
        try (Admin admin = admin()) {
            get(admin.deleteTopics(topics.stream().map(Topic::topicName).toList())
                    .all());
        }
    }

    /// Deletes all decisions, as too short a retention period would.
    public void truncateDecisions() {
        try (Admin admin = admin();
                CommittedReader decisions = decisions()) {
            Map<TopicPartition, RecordsToDelete> all = decisions.ends().entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, end -> RecordsToDelete.beforeOffset(end.getValue())));
            get(admin.deleteRecords(all).all());
        }
    }

    /// Returns the ID of the broker that leads the cluster's partition of the decision log.
    public int leadingBroker() {
        int partition = partitionOfDecisions();
        try (Admin admin = admin()) {
            String topic = Topic.DECISIONS.topicName();
            return get(admin.describeTopics(Set.of(topic))
                            .topicNameValues()
                            .values()
                            .iterator()
                            .next())
                    .partitions()
                    .get(partition)
                    .leader()
                    .id();
        }
    }

    /// Returns the partition that holds the cluster's decisions.
    public int partitionOfDecisions() {
        try (CommittedReader decisions = decisions()) {
            Deadline deadline = Deadline.in(TIMEOUT);
            while (!deadline.isExpired()) {
                for (ConsumerRecord<String, byte[]> record : decisions.poll(Duration.ofMillis(200))) {
                    if (cluster.equals(record.key())) {
                        return record.partition();
                    }
                }
            }
        }
        throw new FleetException("No decision about " + cluster + " was found in Kafka");
    }

    /// Starts consuming, runs `fault`, and returns as soon as it reads a view in `phase`.
    public Decision.ViewChanged awaitPhase(Class<? extends Phase> phase, Runnable fault) {
        try (CommittedReader decisions = CommittedReader.fromNow(kafka, Topic.DECISIONS)) {
            fault.run();
            Deadline deadline = Deadline.in(TIMEOUT);
            while (!deadline.isExpired()) {
                for (ConsumerRecord<String, byte[]> record : decisions.poll(Duration.ofMillis(20))) {
                    if (cluster.equals(record.key())
                            && JsonCodec.read(record.value(), Decision.class)
                                    instanceof JsonCodec.Known<Decision>(Decision.ViewChanged changed)
                            && phase.isInstance(changed.view().phase())) {
                        return changed;
                    }
                }
            }
        }
        throw new FleetException("Cluster " + cluster + " did not enter phase " + phase.getSimpleName());
    }

    private CommittedReader decisions() {
        return CommittedReader.fromBeginning(kafka, Topic.DECISIONS);
    }

    private KafkaProducer<String, byte[]> producer() {
        return new KafkaProducer<>(kafka, new StringSerializer(), new ByteArraySerializer());
    }

    private Admin admin() {
        return Admin.create(kafka);
    }

    /// Sends the records and waits until all are acknowledged.
    private static void send(KafkaProducer<String, byte[]> producer, List<ProducerRecord<String, byte[]>> records) {
        List<Future<RecordMetadata>> sent = records.stream().map(producer::send).toList();
        producer.flush();
        for (Future<RecordMetadata> future : sent) {
            try {
                future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                throw new FleetException("Failed to write a record to Kafka: " + e.getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new FleetException("Interrupted", e);
            }
        }
    }

    private static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new FleetException("Kafka admin request failed: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted", e);
        }
    }
}
