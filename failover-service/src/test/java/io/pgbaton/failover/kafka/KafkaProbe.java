package io.pgbaton.failover.kafka;

import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.ScriptedAgent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/// Runs the scripted agents of one cluster against a real Kafka broker. One thread sends their heartbeats every 100
/// ms and reads the decision log.
final class KafkaProbe implements AutoCloseable {

    static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(60);
    private static final AtomicInteger CLUSTERS = new AtomicInteger();
    private static final long INTERVAL_NANOS = Duration.ofMillis(100).toNanos();
    private static final long DESCRIBE_NANOS = Duration.ofSeconds(2).toNanos();

    final ClusterId cluster;
    final List<ScriptedAgent> agents = new CopyOnWriteArrayList<>();
    final List<Decision> decisions = new CopyOnWriteArrayList<>();
    final List<ClusterEvent> events = new CopyOnWriteArrayList<>();
    private final Map<NodeId, KafkaProducer<byte[], byte[]>> nodeProducers = new ConcurrentHashMap<>();
    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaSettings settings;
    private final NodeSettings nodeSettings;
    private final Thread thread;

    /// Supplies the Kafka settings that a node writes with.
    interface NodeSettings {
        KafkaSettings forNode(ClusterId cluster, NodeId node);
    }

    KafkaProbe(KafkaSettings settings) {
        this(settings, settings, (_, _) -> settings);
    }

    /// Reads with `settings`. Records that do not come from a node are written with `others`.
    KafkaProbe(KafkaSettings settings, KafkaSettings others, NodeSettings nodeSettings) {
        this(settings, others, nodeSettings, new ClusterId("t" + CLUSTERS.incrementAndGet()));
    }

    /// New clients for an existing cluster.
    KafkaProbe(KafkaSettings settings, ClusterId cluster) {
        this(settings, settings, (_, _) -> settings, cluster);
    }

    private KafkaProbe(KafkaSettings settings, KafkaSettings others, NodeSettings nodeSettings, ClusterId cluster) {
        this.cluster = cluster;
        this.settings = settings;
        this.nodeSettings = nodeSettings;
        this.producer = new KafkaProducer<>(others.producer());
        this.thread = Thread.ofPlatform().daemon().name("scripted-agents").unstarted(this::run);
    }

    /// Requires the topics to exist.
    void start() {
        thread.start();
    }

    ScriptedAgent agent(int node) {
        ScriptedAgent agent = new ScriptedAgent(cluster, node);
        agents.add(agent);
        return agent;
    }

    /// Node 1 is primary, the others are its electable standbys, and automatic failover is armed.
    List<ScriptedAgent> nodes(int count) {
        List<ScriptedAgent> started =
                IntStream.rangeClosed(1, count).mapToObj(this::agent).toList();
        started.stream().skip(1).forEach(agent -> agent.upstream = new NodeId(1));
        submit(wish(new Request.RegisterPrimary(new NodeId(1))));
        until(() -> isSteady(1, count) && hasAcknowledgedLeaseTerms());
        return started;
    }

    /// Whether the last view only records that the primary adopted the previous one, so that no further view is
    /// due.
    private boolean hasAcknowledgedLeaseTerms() {
        List<ClusterView> views = decisions.stream()
                .filter(Decision.ViewChanged.class::isInstance)
                .map(decision -> ((Decision.ViewChanged) decision).view())
                .toList();
        ClusterView previous = views.get(views.size() - 2);
        return previous.policy().lease() != null
                && views.getLast().policy().leaseTerms().acknowledged() == previous.version();
    }

    Request wish(Request.Wish wish) {
        return new Request(
                new RequestId(UUID.randomUUID().toString()),
                cluster,
                new Request.Asked("alice", Instant.now(), false),
                wish);
    }

    boolean isSteady(int primary) {
        return isSteady(primary, 0);
    }

    /// Also requires at least `electable` electable nodes.
    boolean isSteady(int primary, int electable) {
        return lastView()
                .map(Decision.ViewChanged::view)
                .filter(view -> view.phase() instanceof Phase.Steady)
                .filter(view -> view.isPrimary(new NodeId(primary)))
                .filter(view -> view.members().stream()
                                .filter(ClusterView.Member::electable)
                                .count()
                        >= electable)
                .isPresent();
    }

    boolean isIn(Class<? extends Phase> phase) {
        return lastView()
                .filter(change -> phase.isInstance(change.view().phase()))
                .isPresent();
    }

    static void until(Callable<Boolean> condition) {
        await().atMost(AWAIT_TIMEOUT).pollInterval(Duration.ofMillis(10)).until(condition);
    }

    void send(Report report) {
        switch (report) {
            case Heartbeat heartbeat -> sendAs(heartbeat.node(), Topic.HEARTBEATS, JsonCodec.write(report));
            case NodeDescribed described -> sendAs(described.node(), Topic.HEARTBEATS, JsonCodec.write(report));
            case FreezeAnswer answer -> sendAs(answer.node(), Topic.HEARTBEATS, JsonCodec.write(report));
            case Marker _, ViewOffer _ -> send(Topic.HEARTBEATS, JsonCodec.write(report));
        }
    }

    private void sendAs(NodeId node, Topic topic, byte[] value) {
        KafkaProducer<byte[], byte[]> nodeProducer = nodeProducers.computeIfAbsent(
                node,
                _ -> new KafkaProducer<>(nodeSettings.forNode(cluster, node).producer()));
        var _ = nodeProducer.send(new ProducerRecord<>(topic.topicName(), keyOf(cluster), value));
    }

    private static byte[] keyOf(ClusterId cluster) {
        return cluster.name().getBytes(StandardCharsets.UTF_8);
    }

    void submit(Request request) {
        send(Topic.REQUESTS, JsonCodec.write(request));
    }

    void send(Topic topic, byte[] value) {
        var _ = producer.send(new ProducerRecord<>(topic.topicName(), keyOf(cluster), value));
    }

    /// Sends `value` to every other partition, both with this cluster's key and with another cluster's key.
    void sendMisplaced(Topic topic, byte[] value) {
        byte[] key = cluster.name().getBytes(StandardCharsets.UTF_8);
        Placement placement = new Placement(settings.partitions());
        int own = placement.partitionOf(key);
        for (int partition = 0; partition < settings.partitions(); partition++) {
            if (partition != own) {
                var _ = producer.send(new ProducerRecord<>(topic.topicName(), partition, key, value));
                var _ = producer.send(new ProducerRecord<>(topic.topicName(), partition, keyIn(partition), value));
            }
        }
        producer.flush();
    }

    private byte[] keyIn(int partition) {
        Placement placement = new Placement(settings.partitions());
        return Stream.iterate(0, number -> number + 1)
                .map(number -> ("elsewhere" + number).getBytes(StandardCharsets.UTF_8))
                .filter(key -> placement.partitionOf(key) == partition)
                .findFirst()
                .orElseThrow();
    }

    private void run() {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings.consumer())) {
            List<TopicPartition> all = new ArrayList<>();
            for (Topic topic : List.of(Topic.DECISIONS, Topic.EVENTS)) {
                consumer.partitionsFor(topic.topicName(), Duration.ofSeconds(30))
                        .forEach(info -> all.add(new TopicPartition(topic.topicName(), info.partition())));
            }
            consumer.assign(all);
            consumer.seekToBeginning(all);
            long lastHeartbeat = 0;
            long described = 0;
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    consumer.poll(Duration.ofMillis(10)).forEach(this::read);
                } catch (OffsetOutOfRangeException e) {
                    // a topic was recreated
                    consumer.seekToBeginning(e.partitions());
                }
                if (System.nanoTime() - described > DESCRIBE_NANOS) {
                    described = System.nanoTime();
                    agents.forEach(agent -> agent.describe().ifPresent(this::send));
                }
                if (System.nanoTime() - lastHeartbeat > INTERVAL_NANOS) {
                    lastHeartbeat = System.nanoTime();
                    agents.forEach(agent -> agent.heartbeat().ifPresent(this::send));
                }
            }
        } catch (InterruptException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void read(ConsumerRecord<byte[], byte[]> record) {
        Placement placement = new Placement(settings.partitions());
        if (!cluster.name().equals(new String(record.key(), StandardCharsets.UTF_8))
                || placement.partitionOf(record.key()) != record.partition()) {
            return;
        }
        if (record.topic().equals(Topic.EVENTS.topicName())) {
            if (JsonCodec.read(record.value(), ClusterEvent.class)
                    instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event)) {
                events.add(event);
            }
        } else if (JsonCodec.read(record.value(), Decision.class)
                instanceof JsonCodec.Known<Decision>(Decision decision)) {
            decisions.add(decision);
            agents.forEach(agent -> {
                agent.on(decision).forEach(this::send);
                agent.pendingClaim().ifPresent(claim -> sendAs(claim.node(), Topic.DECISIONS, JsonCodec.write(claim)));
            });
        }
    }

    Optional<Decision.ViewChanged> lastView() {
        return decisions.stream()
                .filter(Decision.ViewChanged.class::isInstance)
                .map(Decision.ViewChanged.class::cast)
                .reduce((_, later) -> later);
    }

    boolean hasEvent(String kind) {
        return events.stream().anyMatch(event -> event.subject().kind().equals(kind));
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(Duration.ofSeconds(10));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        producer.close(Duration.ofSeconds(1));
        nodeProducers.values().forEach(nodeProducer -> nodeProducer.close(Duration.ofSeconds(1)));
    }
}
