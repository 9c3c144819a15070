package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.BusProbe.until;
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
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.topic.KafkaSettings;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.kafka.BusAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@RealKafka
class FailoverOverKafkaTest {

    static final FailoverRules RULES = new FailoverRules(
            Duration.ofSeconds(2),
            0.01,
            new FailoverRules.Timeouts(
                    Duration.ofMillis(500), Duration.ofSeconds(20), Duration.ofSeconds(20), Duration.ofSeconds(2)),
            16 << 20);

    private final List<Duration> latencies = new CopyOnWriteArrayList<>();
    private final KafkaSettings settings;
    private FailoverThread service;
    private BusProbe bus;

    FailoverOverKafkaTest(KafkaBroker broker) {
        this.settings = new KafkaSettings(BusAddress.plain(broker.bootstrapServers()), 4);
        this.service = newService();
        this.bus = new BusProbe(settings);
    }

    private FailoverThread newService() {
        Meters meters = new Meters() {
            @Override
            public void decided(Duration latency) {
                latencies.add(latency);
            }

            @Override
            public void dropped() {}
        };
        return InstanceMain.service(settings, RULES, meters);
    }

    @BeforeEach
    void start() {
        service.start();
        until(service::isReady);
        bus.start();
    }

    @AfterEach
    void stop() {
        bus.close();
        service.close();
    }

    @Test
    void promotesPromptlyAfterLeaseRelease() {
        List<ScriptedAgent> agents = bus.nodes(3);
        // durations are reported only once the service has seen the primary accept writes
        until(() -> service.fleet()
                .flatMap(fleet -> fleet.stateOf(bus.cluster))
                .flatMap(state -> state.evidence().of(new NodeId(1)).heard())
                .filter(heard -> heard.writes().last() != null)
                .isPresent());
        agents.get(1).lsn += 4096;
        agents.get(0).crash();
        bus.send(agents.get(0).beat());

        until(() -> bus.isSteady(2));
        assertThat(bus.hasEvent("failover_started")).isTrue();
        until(() -> bus.hasEvent("failover_promote"));
        agents.get(0).startAsStandby();
        until(() -> agents.get(0).upstream != null && agents.get(2).upstream != null);
        assertThat(agents)
                .filteredOn(ScriptedAgent::isPrimary)
                .extracting(agent -> agent.node.value())
                .containsExactly(2);
        until(() -> bus.events.stream().anyMatch(event -> event.outcome().data().containsKey("promoted_ms")));
        latencies.sort(null);
        System.out.println("decision latencies: "
                + latencies.stream().map(Duration::toMillis).toList() + " ms; "
                + bus.events.stream()
                        .filter(event -> event.subject().kind().equals("failover_promote"))
                        .map(event -> event.outcome().toString())
                        .toList());
    }

    @Test
    void replacesSilentPrimaryOnlyAfterLeaseAndBarrier() {
        List<ScriptedAgent> agents = bus.nodes(3);
        agents.get(0).silent = true;
        long silentSince = System.nanoTime();

        // on a busy host either standby may respond first
        until(() -> bus.isSteady(2) || bus.isSteady(3));
        Duration took = Duration.ofNanos(System.nanoTime() - silentSince);
        assertThat(took).isGreaterThan(RULES.lease().minusMillis(100));
        until(() -> bus.hasEvent("failover_promote"));
    }

    @Test
    void keepsPrimaryThatStandbysStillReach() {
        List<ScriptedAgent> agents = bus.nodes(3);
        agents.get(1).hearsPrimary = true;
        agents.get(2).hearsPrimary = true;
        agents.get(0).silent = true;

        until(() -> bus.hasEvent("primary_agent_unreachable"));
        agents.get(0).silent = false;
        until(() -> bus.hasEvent("failover_aborted") && bus.isSteady(1));
        assertThat(bus.lastView().orElseThrow().term().value()).isEqualTo(2);
        assertThat(bus.hasEvent("failover_promote")).isFalse();
    }

    @Test
    void completesElectionAfterRestart() {
        List<ScriptedAgent> agents = bus.nodes(3);
        agents.get(1).silent = true;
        agents.get(2).silent = true;
        agents.get(0).crash();
        until(() -> bus.isIn(Phase.Freezing.class));
        service.close();

        service = newService();
        service.start();
        until(service::isReady);
        agents.get(1).silent = false;
        agents.get(2).silent = false;
        until(() -> bus.isSteady(2) || bus.isSteady(3));
    }

    @Test
    void completesPromotionAfterRestart() {
        List<ScriptedAgent> agents = bus.nodes(3);
        agents.get(1).lsn += 4096;
        agents.get(1).promotes = false;
        agents.get(0).crash();
        bus.send(agents.get(0).beat());
        until(() -> bus.isIn(Phase.Promoting.class));
        service.close();

        service = newService();
        service.start();
        until(service::isReady);
        agents.get(1).promotes = true;
        until(() -> bus.isSteady(2));
    }

    @Test
    void switchoverCompletesItsRequest() {
        List<ScriptedAgent> agents = bus.nodes(3);
        Request request = bus.wish(new Request.Switchover(new NodeId(3)));
        bus.ask(request);

        until(() -> bus.isSteady(3));
        until(() -> service.ledger()
                .status(request.id())
                .filter(status -> status.state() == RequestStatus.State.DONE)
                .isPresent());
        until(() -> agents.get(0).upstream != null);
        bus.ask(request);
        Request impossible = bus.wish(new Request.Switchover(new NodeId(3)));
        bus.ask(impossible);
        until(() -> service.ledger()
                .status(impossible.id())
                .filter(status -> status.state() == RequestStatus.State.REFUSED)
                .isPresent());
        assertThat(bus.isSteady(3)).isTrue();
    }

    @Test
    void skipsMalformedAndUnknownRecords() {
        for (Topic topic : List.of(Topic.HEARTBEATS, Topic.DECISIONS, Topic.REQUESTS, Topic.EVENTS)) {
            bus.send(topic, "not json".getBytes(StandardCharsets.UTF_8));
            bus.send(topic, "{\"type\":\"from-the-future\"}".getBytes(StandardCharsets.UTF_8));
            bus.send(topic, "{}".getBytes(StandardCharsets.UTF_8));
        }
        bus.nodes(3);
        assertThat(service.decoder().malformed()).isGreaterThanOrEqualTo(8);
        assertThat(service.decoder().unknown()).isGreaterThanOrEqualTo(2);
        assertThat(service.isReady()).isTrue();
    }

    /// Rule D1: a misplaced record at the start of the decision log must not keep a new service from managing the
    /// cluster.
    @Test
    void ignoresMisplacedRecords() {
        List<ScriptedAgent> agents = bus.nodes(3);
        Decision view = bus.lastView().orElseThrow();
        bus.sendToWrongPlaces(Topic.DECISIONS, JsonCodec.write(view));
        bus.sendToWrongPlaces(Topic.HEARTBEATS, JsonCodec.write(agents.get(0).beat()));
        bus.sendToWrongPlaces(Topic.REQUESTS, JsonCodec.write(bus.wish(new Request.Switchover(new NodeId(3)))));
        service.close();

        service = newService();
        service.start();
        until(service::isReady);
        until(() -> service.decoder().misplaced() >= 12);
        agents.get(0).crash();
        bus.send(agents.get(0).beat());
        until(() -> bus.isSteady(2));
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
        until(() -> service.busCondition().unsafe().size() == Topic.values().length);
        until(() -> service.isReady() && service.busCondition().problems().isEmpty());
        assertThat(service.busCondition().warnings())
                .singleElement()
                .asString()
                .contains("pgbaton.decisions", "the replication factor is 1");
    }

    @Test
    void refusesNodeWithDifferentSystemId() {
        bus.nodes(3);
        ScriptedAgent stranger = bus.agent(4);
        stranger.system = new SystemId("42");
        stranger.state = ServerState.RUNNING;
        until(() -> bus.events.stream()
                .anyMatch(event -> Reason.SYSTEM_ID_MISMATCH
                        .name()
                        .equals(event.outcome().data().get("reason"))));
        assertThat(bus.lastView().orElseThrow().view().member(new NodeId(4))).isEmpty();
    }
}
