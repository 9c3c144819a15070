package io.pgbaton.agent.real;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.ViewOffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Reads the records of one cluster's agents from Kafka, and writes decisions for them.
final class TestKafkaClient implements AutoCloseable {

    private final ClusterId cluster;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Map<NodeId, Heartbeat> heartbeats = new ConcurrentHashMap<>();
    private final Map<String, Heartbeat> firstHeartbeats = new ConcurrentHashMap<>();
    private final Map<NodeId, NodeDescribed> described = new ConcurrentHashMap<>();
    private final List<FreezeAnswer> answers = new CopyOnWriteArrayList<>();
    private final List<ViewOffer> offers = new CopyOnWriteArrayList<>();
    private final List<ClusterEvent> events = new CopyOnWriteArrayList<>();
    private final List<Decision> decisions = new CopyOnWriteArrayList<>();
    private final String bootstrap;
    private volatile boolean closing;

    TestKafkaClient(String bootstrap, ClusterId cluster) {
        this.cluster = cluster;
        this.bootstrap = bootstrap;
        this.producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new ByteArraySerializer(), new ByteArraySerializer());
        Thread.ofPlatform().daemon().start(() -> read(bootstrap));
    }

    void send(Topic topic, Object value) {
        sendBytes(topic, JsonCodec.write(value));
    }

    void sendBytes(Topic topic, byte[] value) {
        try {
            producer.send(new ProducerRecord<>(topic.topicName(), key(), value)).get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Writes the decisions in one transaction, which stays open while `meanwhile` runs.
    void sendInTransaction(List<Decision> batch, Runnable meanwhile) {
        try (KafkaProducer<byte[], byte[]> open = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "transactional.id",
                        cluster.name(),
                        "transaction.timeout.ms",
                        10_000),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            open.initTransactions();
            open.beginTransaction();
            for (Decision decision : batch) {
                Future<RecordMetadata> _ =
                        open.send(new ProducerRecord<>(Topic.DECISIONS.topicName(), key(), JsonCodec.write(decision)));
            }
            open.flush();
            meanwhile.run();
            open.commitTransaction();
        }
    }

    private byte[] key() {
        return cluster.name().getBytes(StandardCharsets.UTF_8);
    }

    private void read(String bootstrap) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(Stream.of(Topic.HEARTBEATS, Topic.EVENTS, Topic.DECISIONS)
                    .flatMap(topic -> consumer.partitionsFor(topic.topicName()).stream())
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList());
            while (!closing) {
                consumer.poll(Duration.ofMillis(50)).forEach(this::handle);
            }
        }
    }

    private void handle(ConsumerRecord<byte[], byte[]> record) {
        if (!new String(record.key(), StandardCharsets.UTF_8).equals(cluster.name())) {
            return;
        }
        if (record.topic().equals(Topic.EVENTS.topicName())) {
            if (JsonCodec.read(record.value(), ClusterEvent.class)
                    instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event)) {
                events.add(event);
            }
        } else if (record.topic().equals(Topic.DECISIONS.topicName())) {
            if (JsonCodec.read(record.value(), Decision.class)
                    instanceof JsonCodec.Known<Decision>(Decision decision)) {
                decisions.add(decision);
            }
        } else if (JsonCodec.read(record.value(), Report.class) instanceof JsonCodec.Known<Report>(Report report)) {
            handle(report);
        }
    }

    private void handle(Report report) {
        switch (report) {
            case Heartbeat beat -> {
                firstHeartbeats.putIfAbsent(beat.beat().boot(), beat);
                heartbeats.put(beat.node(), beat);
            }
            case NodeDescribed node -> described.put(node.node(), node);
            case FreezeAnswer answer -> answers.add(answer);
            case ViewOffer offer -> offers.add(offer);
            case Marker _ -> {}
        }
    }

    Optional<Heartbeat> last(NodeId node) {
        return Optional.ofNullable(heartbeats.get(node));
    }

    /// Returns the first heartbeat of the agent process that sent `beat`.
    Heartbeat firstOfRun(Heartbeat beat) {
        return Objects.requireNonNull(firstHeartbeats.get(beat.beat().boot()));
    }

    Optional<NodeDescribed> described(NodeId node) {
        return Optional.ofNullable(described.get(node));
    }

    List<FreezeAnswer> answers() {
        return List.copyOf(answers);
    }

    List<ViewOffer> offers() {
        return List.copyOf(offers);
    }

    List<ClusterEvent> events() {
        return List.copyOf(events);
    }

    /// Returns the decision log in order, including uncommitted records.
    List<Decision> decisions() {
        return List.copyOf(decisions);
    }

    @Override
    public void close() {
        // The reader closes its consumer in the background, because that waits for the broker.
        closing = true;
        producer.close(Duration.ofSeconds(5));
    }
}
