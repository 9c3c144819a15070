package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.state.LeaseFile;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.Signal;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Operator commands for one server, sent through Kafka. Each is executed once and confirmed by an event.
@RealKafka
@Tag("integration")
class ServiceCommandsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Term TERM = new Term(1);

    private static void sendCommand(TestCluster cluster, TestNode node, ServiceAction action, String request) {
        cluster.decide(new Decision.Serve(
                cluster.id, cluster.version(), TERM, node.id, new Decision.Service(action, new RequestId(request))));
    }

    private static List<ClusterEvent> awaitServiceEvents(TestCluster cluster, int number, int count) {
        await().atMost(TIMEOUT)
                .until(() -> cluster.events(number, EventKind.NODE_SERVICE).size() == count);
        return cluster.events(number, EventKind.NODE_SERVICE);
    }

    private static String started(TestNode node) {
        return node.server.query("SELECT pg_postmaster_start_time()");
    }

    @Test
    void checkpointFailsOnlyWithoutProgressAndLeavesNoSession(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode primary = cluster.primary(1, "shutdown_check_timeout = 5");
            sendCommand(cluster, primary, ServiceAction.CHECKPOINT, "working");
            assertThat(cluster.awaitEvent(1, EventKind.NODE_SERVICE).outcome().details())
                    .endsWith("checkpoint completed");

            Signal.STOP.sendTo(primary.server.processes().withTitle("checkpointer"));
            sendCommand(cluster, primary, ServiceAction.CHECKPOINT, "stopped");

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(cluster.events(1, EventKind.NODE_SERVICE)
                                .getLast()
                                .outcome()
                                .details())
                        .endsWith("the checkpointer made no progress for 5 s");
                assertThat(primary.server.query("SELECT count(*) FROM pg_stat_activity WHERE query = 'CHECKPOINT'"))
                        .isEqualTo("0");
            });
        }
    }

    @Test
    void restartsStandbyOnceAndNeverPrimary(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1);
            TestNode second = cluster.standby(2);
            String before = started(second);

            sendCommand(cluster, second, ServiceAction.CHECKPOINT, "c");
            sendCommand(cluster, second, ServiceAction.RELOAD, "l");
            sendCommand(cluster, second, ServiceAction.RESTART, "r");
            await().atMost(TIMEOUT)
                    .until(() -> cluster.events(2, EventKind.NODE_SERVICE).stream()
                            .anyMatch(event -> event.outcome().details().contains("server restarted")));
            cluster.await(2, TestCluster::streams);
            String restarted = started(second);
            assertThat(restarted).isNotEqualTo(before);

            second.killAgent();
            second.startAgent();
            cluster.firstOfRun(2);
            cluster.await(2, TestCluster::streams);
            assertThat(started(second)).isEqualTo(restarted);

            String primary = started(first);
            sendCommand(cluster, first, ServiceAction.RESTART, "p");
            assertThat(awaitServiceEvents(cluster, 1, 1).getFirst().outcome().details())
                    .contains("the server was not restarted because it is not a running standby");
            assertThat(started(first)).isEqualTo(primary);
        }
    }

    @Test
    void stoppedStandbyStaysDownUntilStarted(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            cluster.primary(1);
            TestNode second = cluster.standby(2);

            cluster.decide(new Decision.Stop(cluster.id, cluster.version(), TERM, second.id));
            assertThat(awaitServiceEvents(cluster, 2, 1).getFirst().outcome().details())
                    .contains("server stopped until an operator starts it");
            second.killAgent();
            second.startAgent();
            cluster.firstOfRun(2);
            cluster.await(2, beat -> beat.server().state() == ServerState.STOPPED);

            cluster.decide(new Decision.Start(cluster.id, cluster.version(), TERM, second.id));
            assertThat(awaitServiceEvents(cluster, 2, 2).getLast().outcome().details())
                    .contains("server started");
            cluster.await(2, TestCluster::streams);
        }
    }

    /// Rule L4: a stop command is void once the failover service has published that the switchover was abandoned.
    @Test
    void switchoverAbandonedDuringCheckpointDoesNotStopPrimary(KafkaBroker broker) throws Exception {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1);
            cluster.standby(2);
            first.server.execute("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n");
            String started = started(first);
            long checkpointer = Long.parseLong(
                    first.server.query("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'"));
            Signal.STOP.sendTo(checkpointer);
            try {
                cluster.change(1, 1, new Phase.Stopping(new Phase.Switchover(new RequestId("s"), null)));
                cluster.decide(new Decision.Fence(cluster.id, cluster.version(), TERM, first.id));
                await().atMost(TIMEOUT)
                        .until(() -> first.server
                                .query("SELECT count(*) FROM pg_stat_activity WHERE query = 'CHECKPOINT'")
                                .equals("1"));
                cluster.change(1, 1, new Phase.Steady());
                // the checkpoint must not end before the agent has read the new view
                LeaseFile state = new LeaseFile(first.stateDirectory());
                await().atMost(TIMEOUT)
                        .until(() ->
                                state.storedView().map(ClusterView::version).orElse(0L) == cluster.version());
            } finally {
                Signal.CONT.sendTo(checkpointer);
            }
            await().atMost(TIMEOUT).until(() -> first.log().contains("Not stopping PostgreSQL"));
            cluster.await(1, beat -> beat.standing().view() == cluster.version());
            assertThat(cluster.last(1).servesAs(Role.PRIMARY)).isTrue();
            assertThat(started(first)).isEqualTo(started);
            assertThat(cluster.events(1, EventKind.NODE_FENCED)).isEmpty();
        }
    }
}
