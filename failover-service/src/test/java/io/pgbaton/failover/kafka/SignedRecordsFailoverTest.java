package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.credentials.signing.SignatureViolation;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.kafka.SignatureViolations;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Rule D3: a client that can write to Kafka but has no keys cannot affect a cluster.
@RealKafka
@ExtendWith(WithoutTopics.class)
@Tag("failover")
class SignedRecordsFailoverTest {

    private final KafkaSettings plain;
    private final SignedFleet fleet;
    private final KafkaSettings reader;
    private final KafkaProbe probe;
    private KafkaSettings settings;
    private FailoverThread service;

    SignedRecordsFailoverTest(KafkaBroker broker, @TempDir Path directory) {
        this.plain = InstanceMain.settings(broker, 4);
        this.fleet = new SignedFleet(plain, directory);
        this.reader = fleet.service("reader", "require");
        this.probe = new KafkaProbe(reader, reader, fleet::node);
        this.settings = fleet.service("s1", "require");
        this.service = newService();
    }

    private FailoverThread newService() {
        return InstanceMain.service(settings);
    }

    private void start() {
        service.start();
        until(service::isReady);
        probe.start();
    }

    @AfterEach
    void stop() {
        probe.close();
        service.close();
    }

    private long refused(Topic topic, SignatureViolation.Reason reason) {
        return settings.bus()
                .records()
                .orElseThrow()
                .violations()
                .count(new SignatureViolations.Kind(topic.topicName(), reason));
    }

    @Test
    void ignoresUnsignedRecords() {
        start();
        List<ScriptedAgent> agents = probe.nodes(3);
        ClusterView before = probe.lastView().orElseThrow().view();
        Map<Topic, List<Object>> forged = forged(agents.getFirst(), before);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(plain.producer())) {
            forged.forEach((topic, records) -> records.forEach(record ->
                    write(producer, topic, new ProducerRecord<>(topic.topicName(), key(), JsonCodec.write(record)))));
        }
        forged.forEach(
                (topic, records) -> until(() -> refused(topic, SignatureViolation.Reason.UNSIGNED) >= records.size()));

        assertThat(probe.lastView().orElseThrow().view()).isEqualTo(before);
        assertThat(probe.hasEvent("failover_promote")).isFalse();
        agents.get(1).lsn += 4096;
        agents.get(0).crash();
        until(() -> probe.isSteady(2));
    }

    /// Returns an unsigned record of each kind that could affect a cluster.
    private Map<Topic, List<Object>> forged(ScriptedAgent primary, ClusterView view) {
        Heartbeat beat = primary.beat();
        Term next = new Term(view.term().value() + 1);
        Heartbeat release = new Heartbeat(
                probe.cluster,
                primary.node,
                new Heartbeat.Beat(beat.beat().boot(), beat.beat().sequence() + 1_000_000, 500),
                new Heartbeat.Standing(view.term(), view.term(), view.term(), view.version()),
                new Heartbeat.Server(ServerState.CRASHED, null, primary.system, null, null));
        ClusterView other = new ClusterView(
                probe.cluster,
                view.version() + 1,
                new ClusterView.Reign(next, new NodeId(2), view.reign().systemId(), null),
                new Phase.Promoting(primary.node, Reason.FURTHEST_LSN, null),
                view.members(),
                view.policy());
        return Map.of(
                Topic.HEARTBEATS,
                List.of(release, primary.describe().orElseThrow()),
                Topic.DECISIONS,
                List.of(
                        new Decision.ViewChanged(other, view.version(), Reason.FURTHEST_LSN, "forged"),
                        new Decision.Promote(probe.cluster, view.version() + 1, next, new NodeId(2), null),
                        new Decision.Fence(probe.cluster, view.version(), view.term(), primary.node),
                        new Decision.Stop(probe.cluster, view.version(), view.term(), new NodeId(3)),
                        new Decision.Claim(probe.cluster, view.version(), view.term(), primary.node, "forged")),
                Topic.EVENTS,
                List.of(new ClusterEvent(
                        "forged",
                        Instant.now(),
                        probe.cluster,
                        new ClusterEvent.Subject("failover_promote", new NodeId(2), next, null),
                        new ClusterEvent.Outcome(true, Severity.CRITICAL, "forged", Map.of()))),
                Topic.REQUESTS,
                List.of(
                        probe.wish(new Request.Switchover(new NodeId(3))),
                        probe.wish(new Request.Pause("forged", null))));
    }

    private byte[] key() {
        return probe.cluster.name().getBytes(StandardCharsets.UTF_8);
    }

    private static void write(
            KafkaProducer<byte[], byte[]> producer, Topic topic, ProducerRecord<byte[], byte[]> record) {
        try {
            var _ = producer.send(record).get();
        } catch (Exception e) {
            throw new AssertionError("the broker should accept any client's writes to " + topic, e);
        }
    }

    /// H6: replaying a dead primary's records does not keep it alive, even for a service that starts later.
    @Test
    void ignoresReplayedRecords() {
        start();
        List<ScriptedAgent> agents = probe.nodes(3);
        agents.get(0).silent = true;
        List<ConsumerRecord<byte[], byte[]>> captured = readAll(Topic.HEARTBEATS);
        captured.addAll(readAll(Topic.DECISIONS));
        assertThat(captured).hasSizeGreaterThan(10);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(plain.producer())) {
            captured.forEach(record -> write(
                    producer,
                    Topic.HEARTBEATS,
                    new ProducerRecord<>(
                            record.topic(), record.partition(), record.key(), record.value(), record.headers())));
        }
        until(() -> refused(Topic.HEARTBEATS, SignatureViolation.Reason.REPLAYED) > 0
                && refused(Topic.DECISIONS, SignatureViolation.Reason.REPLAYED) > 0);
        until(() -> probe.isSteady(2) || probe.isSteady(3));
    }

    private List<ConsumerRecord<byte[], byte[]>> readAll(Topic topic) {
        List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(plain.consumer())) {
            List<TopicPartition> all = consumer.partitionsFor(topic.topicName()).stream()
                    .map(info -> new TopicPartition(info.topic(), info.partition()))
                    .toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            while (all.stream().anyMatch(log -> consumer.position(log) < ends.getOrDefault(log, 0L))) {
                consumer.poll(Duration.ofMillis(20)).forEach(found::add);
            }
        }
        found.removeIf(record -> !java.util.Arrays.equals(record.key(), key()));
        return found;
    }

    /// A running fleet receives keys one cluster at a time.
    @Test
    void acceptsUnsignedClusterWhereAllowed() {
        service.close();
        KafkaProbe unsigned = new KafkaProbe(plain);
        settings = fleet.service("s2", "require, " + unsigned.cluster + "=warn");
        service = newService();
        start();
        unsigned.start();
        try {
            unsigned.nodes(2);
            probe.nodes(2);
            assertThat(refused(Topic.HEARTBEATS, SignatureViolation.Reason.UNSIGNED))
                    .isPositive();
            assertThat(service.fleet().orElseThrow().stateOf(unsigned.cluster)).isPresent();
        } finally {
            unsigned.close();
        }
    }
}
