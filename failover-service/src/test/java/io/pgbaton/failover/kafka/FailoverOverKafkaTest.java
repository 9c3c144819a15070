package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealKafka
@Tag("failover")
class FailoverOverKafkaTest {

    /// The tests share it, because Kafka delays the first rebalance of an empty group by three seconds. Each test has
    /// its own cluster.
    @SuppressWarnings("NullAway.Init")
    private static FailoverThread service;

    private final KafkaBroker broker;
    private final KafkaSettings settings;
    private final KafkaProbe probe;

    FailoverOverKafkaTest(KafkaBroker broker) {
        this.broker = broker;
        this.settings = InstanceMain.settings(broker, 4);
        this.probe = new KafkaProbe(settings);
    }

    @BeforeAll
    static void startService(KafkaBroker broker) {
        service = InstanceMain.service(InstanceMain.settings(broker, 4));
        service.start();
        until(service::isReady);
    }

    @AfterAll
    static void stopService() {
        service.close();
    }

    @BeforeEach
    void start() {
        until(service::isReady);
        probe.start();
    }

    @AfterEach
    void stop() {
        probe.close();
    }

    @Test
    void promotesAfterLeaseRelease() {
        List<ScriptedAgent> agents = probe.nodes(3);
        // durations are reported only once the service has seen the primary accept writes
        until(() -> service.fleet()
                .flatMap(fleet -> fleet.stateOf(probe.cluster))
                .flatMap(state -> state.evidence().of(new NodeId(1)).lastHeartbeat())
                .filter(heard -> heard.writes().last() != null)
                .isPresent());
        agents.get(1).lsn += 4096;
        agents.get(0).crash();
        probe.send(agents.get(0).beat());

        until(() -> probe.isSteady(2));
        assertThat(probe.hasEvent("failover_started")).isTrue();
        until(() -> probe.hasEvent("failover_promote"));
        agents.get(0).startAsStandby();
        until(() -> agents.get(0).upstream != null && agents.get(2).upstream != null);
        assertThat(agents)
                .filteredOn(ScriptedAgent::isPrimary)
                .extracting(agent -> agent.node.value())
                .containsExactly(2);
        until(() ->
                probe.events.stream().anyMatch(event -> event.outcome().data().containsKey("promoted_ms")));
    }

    @Test
    void replacesSilentPrimaryOnlyAfterLeaseAndBarrier() {
        List<ScriptedAgent> agents = probe.nodes(3);
        agents.get(0).silent = true;
        // The lease runs from this last heartbeat, so a slow host can only lengthen the measured time.
        long silentSince = System.nanoTime();
        probe.send(agents.get(0).beat());

        // on a busy host either standby may respond first
        until(() -> probe.isSteady(2) || probe.isSteady(3));
        Duration elapsed = Duration.ofNanos(System.nanoTime() - silentSince);
        assertThat(elapsed).isGreaterThan(InstanceMain.RULES.lease().minusMillis(100));
        until(() -> probe.hasEvent("failover_promote"));
    }

    @Test
    void keepsPrimaryThatStandbysStillReach() {
        List<ScriptedAgent> agents = probe.nodes(3);
        agents.get(1).reachesPrimary = true;
        agents.get(2).reachesPrimary = true;
        agents.get(0).silent = true;

        until(() -> probe.hasEvent("primary_agent_unreachable"));
        agents.get(0).silent = false;
        until(() -> probe.hasEvent("failover_aborted") && probe.isSteady(1));
        assertThat(probe.lastView().orElseThrow().term().value()).isEqualTo(2);
        assertThat(probe.hasEvent("failover_promote")).isFalse();
    }

    @Test
    void completesElectionAfterRestart() {
        List<ScriptedAgent> agents = probe.nodes(3);
        agents.get(1).silent = true;
        agents.get(2).silent = true;
        agents.get(0).crash();
        until(() -> probe.isIn(Phase.Freezing.class));
        stopService();
        startService(broker);
        agents.get(1).silent = false;
        agents.get(2).silent = false;
        until(() -> probe.isSteady(2) || probe.isSteady(3));
    }

    @Test
    void completesPromotionAfterRestart() {
        List<ScriptedAgent> agents = probe.nodes(3);
        agents.get(1).lsn += 4096;
        agents.get(1).promotes = false;
        agents.get(0).crash();
        probe.send(agents.get(0).beat());
        until(() -> probe.isIn(Phase.Promoting.class));
        stopService();
        startService(broker);
        agents.get(1).promotes = true;
        until(() -> probe.isSteady(2));
    }

    @Test
    void switchoverCompletesItsRequest() {
        List<ScriptedAgent> agents = probe.nodes(3);
        Request request = probe.wish(new Request.Switchover(new NodeId(3)));
        probe.submit(request);

        until(() -> probe.isSteady(3));
        until(() -> service.ledger()
                .status(request.id())
                .filter(status -> status.state() == RequestStatus.State.DONE)
                .isPresent());
        until(() -> agents.get(0).upstream != null);
        probe.submit(request);
        Request impossible = probe.wish(new Request.Switchover(new NodeId(3)));
        probe.submit(impossible);
        until(() -> service.ledger()
                .status(impossible.id())
                .filter(status -> status.state() == RequestStatus.State.REFUSED)
                .isPresent());
        assertThat(probe.isSteady(3)).isTrue();
    }

    @Test
    void skipsMalformedAndUnknownRecords() {
        for (Topic topic : List.of(Topic.HEARTBEATS, Topic.DECISIONS, Topic.REQUESTS, Topic.EVENTS)) {
            probe.send(topic, "not json".getBytes(StandardCharsets.UTF_8));
            probe.send(topic, "{\"type\":\"from-the-future\"}".getBytes(StandardCharsets.UTF_8));
            probe.send(topic, "{}".getBytes(StandardCharsets.UTF_8));
        }
        probe.nodes(3);
        assertThat(service.decoder().malformed()).isGreaterThanOrEqualTo(8);
        assertThat(service.decoder().unknown()).isGreaterThanOrEqualTo(2);
        assertThat(service.isReady()).isTrue();
    }

    /// Rule D1: a misplaced record at the start of the decision log must not keep a new service from managing the
    /// cluster.
    @Test
    void ignoresMisplacedRecords() {
        List<ScriptedAgent> agents = probe.nodes(3);
        Decision view = probe.lastView().orElseThrow();
        probe.sendMisplaced(Topic.DECISIONS, JsonCodec.write(view));
        probe.sendMisplaced(Topic.HEARTBEATS, JsonCodec.write(agents.get(0).beat()));
        probe.sendMisplaced(Topic.REQUESTS, JsonCodec.write(probe.wish(new Request.Switchover(new NodeId(3)))));
        stopService();
        startService(broker);
        until(() -> service.decoder().misplaced() >= 12);
        agents.get(0).crash();
        probe.send(agents.get(0).beat());
        until(() -> probe.isSteady(2));
    }

    @Test
    void createsAllTopicsWithConfiguredPartitionCount() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(settings.admin())) {
            for (Topic topic : Topic.values()) {
                assertThat(admin.describeTopics(List.of(topic.topicName()))
                                .allTopicNames()
                                .get()
                                .values())
                        .allSatisfy(description ->
                                assertThat(description.partitions()).hasSize(4));
            }
        }
    }

    @Test
    void reportsSingleBrokerAsUnsafeButStaysReady() {
        until(() -> service.kafkaStatus().unsafe().size() == Topic.values().length);
        until(() -> service.isReady() && service.kafkaStatus().problems().isEmpty());
        assertThat(service.kafkaStatus().warnings())
                .singleElement()
                .asString()
                .contains("pgbaton.decisions", "the replication factor is 1");
    }

    @Test
    void refusesNodeWithDifferentSystemId() {
        probe.nodes(3);
        ScriptedAgent foreign = probe.agent(4);
        foreign.system = new SystemId("42");
        foreign.state = ServerState.RUNNING;
        until(() -> probe.events.stream()
                .anyMatch(event -> Reason.SYSTEM_ID_MISMATCH
                        .name()
                        .equals(event.outcome().data().get("reason"))));
        assertThat(probe.lastView().orElseThrow().view().member(new NodeId(4))).isEmpty();
    }
}
