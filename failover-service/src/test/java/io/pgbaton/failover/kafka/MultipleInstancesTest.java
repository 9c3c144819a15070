package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.run.Journal;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two instances that share one Kafka cluster (rules O1 to O4).
@RealKafka
@Tag("failover")
class MultipleInstancesTest {

    /// The tests share them, because Kafka delays the first rebalance of an empty group by three seconds. Each test
    /// has its own cluster.
    private static final List<FailoverThread> services = new ArrayList<>();

    private final KafkaSettings settings;
    private final KafkaProbe probe;

    MultipleInstancesTest(KafkaBroker broker) {
        this.settings = InstanceMain.settings(broker, 4);
        this.probe = new KafkaProbe(settings);
    }

    private FailoverThread newService() {
        FailoverThread service = InstanceMain.service(settings);
        services.add(service);
        service.start();
        return service;
    }

    @BeforeEach
    void start() {
        while (services.size() > 2) {
            services.removeLast().close();
        }
        while (services.size() < 2) {
            newService();
        }
        until(() -> services.stream()
                .allMatch(service ->
                        service.isReady() && service.ownership().deciding().size() == 2));
        probe.start();
    }

    @AfterEach
    void stop() {
        probe.close();
    }

    @AfterAll
    static void stopServices() {
        services.forEach(FailoverThread::close);
        services.clear();
    }

    /// Waits while a takeover is in progress.
    private FailoverThread owner() {
        return await().atMost(KafkaProbe.AWAIT_TIMEOUT)
                .until(
                        () -> services.stream()
                                .filter(service -> service.owns(probe.cluster))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /// Stops the cluster's owner, so that the other instance must take over all partitions.
    private void stopOwner() {
        FailoverThread lost = owner();
        services.remove(lost);
        lost.close();
    }

    @Test
    void everyPartitionHasOneOwner() {
        assertThat(services.stream().flatMap(service -> service.ownership().deciding().stream()))
                .containsExactlyInAnyOrder(0, 1, 2, 3);
        FailoverThread third = newService();
        until(() -> services.stream().allMatch(FailoverThread::isReady)
                && third.ownership().deciding().size() == 1);
        assertThat(services.stream().flatMap(service -> service.ownership().deciding().stream()))
                .containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    @Test
    @Tag("features")
    void anotherInstanceCompletesElection() {
        List<ScriptedAgent> agents = probe.nodes(3);
        agents.get(1).silent = true;
        agents.get(2).silent = true;
        agents.get(0).crash();
        until(() -> probe.isIn(Phase.Freezing.class));
        stopOwner();
        agents.get(1).silent = false;
        agents.get(2).silent = false;
        until(() -> probe.isSteady(2) || probe.isSteady(3));
    }

    @Test
    void anotherInstanceCompletesPromotion() {
        List<ScriptedAgent> agents = probe.nodes(3);
        agents.get(1).lsn += 4096;
        agents.get(1).promotes = false;
        agents.get(0).crash();
        until(() -> probe.isIn(Phase.Promoting.class));
        stopOwner();
        agents.get(1).promotes = true;
        until(() -> probe.isSteady(2));
    }

    @Test
    void anotherInstanceCompletesSwitchoverAndItsRequest() {
        List<ScriptedAgent> agents = probe.nodes(3);
        agents.get(0).ignoresCommands = true;
        Request request = probe.wish(new Request.Switchover(new NodeId(3)));
        probe.submit(request);
        until(() -> probe.isIn(Phase.Stopping.class));
        stopOwner();
        agents.get(0).ignoresCommands = false;
        until(() -> probe.isSteady(3));
        until(() -> services.getFirst()
                .ledger()
                .status(request.id())
                .filter(status -> status.state() == RequestStatus.State.DONE)
                .isPresent());
    }

    @Test
    void everyInstanceReportsRequestStatus() {
        probe.nodes(3);
        Request request = probe.wish(new Request.Switchover(new NodeId(2)));
        probe.submit(request);
        until(() -> probe.isSteady(2));
        until(() -> allReport(request.id(), status -> status.state() == RequestStatus.State.DONE));
    }

    @Test
    void onlyTheOwnerDecodesRoutineEvents() {
        probe.nodes(3);
        for (FailoverThread service : services) {
            long decoded = service.decoder().total();
            for (int sent = 0; sent < 1_000; sent++) {
                send(EventKind.SERVER_UP, null);
            }
            RequestId last = new RequestId(UUID.randomUUID().toString());
            send(EventKind.REQUEST_REFUSED, last);
            until(() -> allReport(last, _ -> true));

            assertThat(service.decoder().total() - decoded > 1_000).isEqualTo(service.owns(probe.cluster));
        }
    }

    @Test
    void everyInstanceExplainsAFailover() {
        probe.nodes(3).getFirst().crash();
        until(() -> services.stream()
                .noneMatch(service -> service.explanations().of(probe.cluster).isEmpty()));
    }

    @Test
    void everyInstanceCompletesARequestFromTheEventOfANode() {
        probe.nodes(3).get(1).ignoresCommands = true;
        Request request = probe.wish(new Request.ServeNode(new NodeId(2), ServiceAction.RELOAD));
        probe.submit(request);
        until(() -> allReport(request.id(), status -> status.steps().size() > 1));
        assertThat(allReport(request.id(), status -> status.state() == RequestStatus.State.RUNNING))
                .isTrue();

        send(EventKind.NODE_SERVICE, null);
        until(() -> allReport(request.id(), status -> status.state() == RequestStatus.State.DONE));
    }

    private boolean allReport(RequestId request, Predicate<RequestStatus> expected) {
        return services.stream()
                .allMatch(service ->
                        service.ledger().status(request).filter(expected).isPresent());
    }

    private void send(EventKind kind, @Nullable RequestId request) {
        probe.send(
                Topic.EVENTS,
                JsonCodec.write(new ClusterEvent(
                        UUID.randomUUID().toString(),
                        Instant.now(),
                        probe.cluster,
                        new ClusterEvent.Subject(kind.wireName(), new NodeId(2), new Term(1), request),
                        new ClusterEvent.Outcome(true, kind.severity(), "test", Map.of()))));
    }

    private DeferredRecords backlog() {
        return new DeferredRecords(settings, new TopicWatch(settings, InstanceMain.RULES.lease()));
    }

    @Test
    void formerOwnerCannotWrite() throws InterruptedException {
        probe.nodes(3);
        int partition = owner().ownership().deciding().getFirst();
        DeferredRecords backlog = backlog();
        PartitionWriter zombie = new PartitionWriter(settings, partition, backlog);
        PartitionWriter owner = new PartitionWriter(settings, partition, backlog);
        zombie.open(new KafkaBackoff(settings.bootstrapServers()));
        owner.open(new KafkaBackoff(settings.bootstrapServers()));
        Decision late = new Decision.Freeze(
                probe.cluster, 1, probe.lastView().orElseThrow().term(), true);
        List<Journal.Entry> batch = List.of(new Journal.Entry(List.of(late), List.of()));
        assertThat(zombie.write(batch, new KafkaBackoff(settings.bootstrapServers())))
                .isEmpty();
        assertThat(zombie.isFenced()).isTrue();
        assertThat(probe.decisions).doesNotContain(late);
        owner.close();
        zombie.close();
        // its writer is fenced too
        stopOwner();
    }

    @Test
    void accidentallyFencedOwnerTakesOverAgain() throws InterruptedException {
        List<ScriptedAgent> agents = probe.nodes(3);
        for (int partition : owner().ownership().deciding()) {
            PartitionWriter late = new PartitionWriter(settings, partition, backlog());
            late.open(new KafkaBackoff(settings.bootstrapServers()));
            late.close();
        }

        agents.get(0).crash();

        until(() -> probe.isSteady(2) || probe.isSteady(3));
        // the writer of its other partition may still be fenced
        stopOwner();
    }
}
