package io.pgbaton.monitor.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.decision.StandingOrders;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class DiagnosisTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final long MB = 1024 * 1024;
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);
    private static final Node N3 = Node.of("orders", 3);

    private final MonitoredCluster healthy = with(new Phase.Steady());

    private static MonitoredCluster with(Phase phase) {
        return MonitoredCluster.unknown(new ClusterId("orders"))
                .with(Views.of("orders", 1, 3, phase))
                .with(N1.primary(1, 100 * MB), NOW)
                .with(N2.standby(1, 1, 100 * MB, 100 * MB), NOW)
                .with(N3.standby(1, 1, 100 * MB, 100 * MB), NOW);
    }

    private static void assertFound(MonitoredCluster picture, Health health, String... sentences) {
        assertFound(picture, NOW, health, sentences);
    }

    private static void assertFound(MonitoredCluster picture, Instant asOf, Health health, String... sentences) {
        Diagnosis diagnosis = Diagnosis.of(picture.at(asOf));
        assertThat(diagnosis.messages()).containsExactly(sentences);
        assertThat(diagnosis.health()).isEqualTo(health);
    }

    @Test
    void healthyClusterHasNoFindings() {
        assertFound(healthy, Health.OK);
    }

    @Test
    void unregisteredClusterHasNoPrimary() {
        Heartbeat standby = N1.standby(1, 1, 5, 5);
        Heartbeat.Standing noTerm = new Heartbeat.Standing(Term.NONE, Term.NONE, Term.NONE, 0);
        MonitoredCluster unregistered = MonitoredCluster.unknown(new ClusterId("orders"))
                .with(new Heartbeat(N1.cluster(), N1.id(), standby.beat(), noTerm, standby.server()), NOW);

        assertFound(unregistered, Health.DOWN, "No primary is registered.");
    }

    @Test
    void clusterIsDownWhileCommitsWaitForMissingStandby() {
        Readiness.Unconfirmed unconfirmed = new Readiness.Unconfirmed("ANY 1 (\"n?\")", 1, 0, 7);
        Readiness readiness = new Readiness(null, 0, 0, new Readiness.Spare(8, 8, MB), unconfirmed);
        NodeDescribed description = new NodeDescribed(N1.cluster(), N1.id(), N1.boot(), N1.profile(), readiness, null);
        assertFound(
                healthy.with(description, NOW),
                Health.DOWN,
                "Nothing is committed on n1: synchronous_standby_names = 'ANY 1 (\"n?\")' requires 1 standby, but"
                        + " none is connected.");
        assertFound(healthy.with(description, NOW).with(N1.described(), NOW), Health.OK);
    }

    @Test
    void crashedPrimaryTakesClusterDown() {
        assertFound(
                healthy.with(N1.withState(2, ServerState.CRASHED), NOW),
                Health.DOWN,
                "The primary n1 does not accept writes: its status is \"failed\".");
    }

    @Test
    void reportsProblemsDetectedByAgent() {
        NodeDescribed described = N2.described();
        NodeDescribed.Condition condition = new NodeDescribed.Condition(
                Reason.STATE_NOT_WRITABLE, "its agent cannot write", Map.of("sub1", 48 * MB));

        assertFound(
                healthy.with(
                        new NodeDescribed(
                                described.cluster(),
                                described.node(),
                                "boot-1",
                                described.profile(),
                                null,
                                null,
                                condition),
                        NOW),
                Health.DEGRADED,
                "n2: its agent cannot write.",
                "The standby n2 has the unused replication slot sub1, which retains 48 MB of WAL. Connect its consumer"
                        + " to the primary, then run SELECT pg_drop_replication_slot('sub1') on n2.");
        assertFound(healthy.with(described, NOW), Health.OK);
    }

    @Test
    void serverOfAnotherClusterIsNotSecondPrimary() {
        MonitoredCluster mixedUp =
                healthy.with(Node.of("orders", 9).primaryOf(new SystemId("7309999999999999999"), 1), NOW);

        assertFound(
                mixedUp,
                Health.DEGRADED,
                "node 9 belongs to a different cluster: its system identifier is 7309999999999999999, but that of"
                        + " orders is 7301234567890123456. If it was upgraded with pg_upgrade, run pgbaton primary"
                        + " register --force --node-id 9. Otherwise correct cluster or data_directory in its agent.conf. To"
                        + " discard its data and make it a standby of this cluster, empty its data directory and run"
                        + " pgbaton standby clone --node-id 9.");
        assertThat(mixedUp.at(NOW).writers()).containsExactly(new NodeId(1));
        assertThat(StatusReport.of(mixedUp.at(NOW)).nodes().getLast().status()).isEqualTo("! other system");
    }

    @Test
    void primaryWithoutHeartbeatsIsDegradedWhileStandbyStreams() {
        Instant later = NOW.plusSeconds(5);
        MonitoredCluster streaming = healthy.with(N2.standby(2, 1, 1, 1), later).with(N3.standby(2, 1, 1, 1), later);

        Diagnosis diagnosis = Diagnosis.of(streaming.at(later));

        assertThat(diagnosis.health()).isEqualTo(Health.DEGRADED);
        assertThat(diagnosis.messages())
                .contains(
                        "The agent of the primary n1 is not sending heartbeats, but a standby is still streaming from its server.");
    }

    @Test
    void primaryWithoutHeartbeatsOrStreamingIsDown() {
        Instant later = NOW.plusSeconds(5);
        Node.Stream none = new Node.Stream(null, null, 1);
        MonitoredCluster cut = healthy.with(N2.standby(2, none, 1, 1), later).with(N3.standby(2, none, 1, 1), later);

        assertThat(Diagnosis.of(cut.at(later)).health()).isEqualTo(Health.DOWN);
        assertThat(Diagnosis.of(cut.at(later)).messages()).contains("The primary n1 is not sending heartbeats.");
    }

    @Test
    void twoPrimariesRequireOperatorAction() {
        Diagnosis diagnosis =
                Diagnosis.of(healthy.with(N2.primary(2, 100 * MB), NOW).at(NOW));

        assertThat(diagnosis.health()).isEqualTo(Health.HALTED);
        assertThat(diagnosis.messages())
                .contains("n1 and n2 both accept writes. Stop the node that is not the registered primary.")
                .contains("n2 is registered as a standby but is running as a primary.");
    }

    @Test
    void crashedDetachedOrDivergedStandbyDegradesCluster() {
        assertFound(
                healthy.with(N2.withState(2, ServerState.CRASHED), NOW),
                Health.DEGRADED,
                "The standby n2 has crashed.");
        assertFound(
                healthy.with(N2.standby(2, new Node.Stream(null, null, 1), 100 * MB, 100 * MB), NOW),
                Health.DEGRADED,
                "The standby n2 is not attached to its upstream n1.");
        assertFound(
                healthy.with(N3.standby(2, 2, 100 * MB, 100 * MB), NOW),
                Health.DEGRADED,
                "The standby n3 is streaming from n2 instead of n1.");
        assertFound(
                healthy.with(N2.standby(2, new Node.Stream(new NodeId(1), "streaming", 4), 100 * MB, 100 * MB), NOW),
                Health.DEGRADED,
                "The standby n2 is on timeline 4, but the primary is on timeline 1.");
    }

    @Test
    void distinguishesStoppedHeartbeatsFromNoHeartbeats() {
        MonitoredCluster neverN3 = MonitoredCluster.unknown(new ClusterId("orders"))
                .with(Views.steady("orders", 1, 3))
                .with(N1.primary(1, 5), NOW)
                .with(N2.standby(1, 1, 5, 5), NOW.minusSeconds(60));

        assertFound(neverN3, Health.DEGRADED, "n2 has stopped sending heartbeats.", "n3 has not sent a heartbeat yet.");
    }

    @Test
    void reportsLagAboveFailoverLimit() {
        assertFound(healthy.with(N2.standby(2, 1, 84 * MB, 84 * MB), NOW), Health.OK);
        assertFound(
                healthy.with(N2.standby(2, 1, 100 * MB, 80 * MB), NOW),
                Health.DEGRADED,
                "The standby n2 is 20 MB behind the primary.");
    }

    @Test
    void reportsUnregisteredNode() {
        Node unregistered = Node.of("orders", 9);

        assertFound(
                healthy.with(unregistered.described(), NOW).with(unregistered.standby(1, 1, 100 * MB, 100 * MB), NOW),
                Health.DEGRADED,
                "n9 is sending heartbeats but is not registered.");
    }

    @Test
    void reportsNodeUnregisteredByOperator() {
        Node former = Node.of("orders", 9);
        ClusterView before = Views.steady("orders", 1, 3);
        ClusterView without = new ClusterView(
                before.cluster(),
                before.version() + 1,
                before.reign(),
                before.phase(),
                before.members(),
                before.policy().with(StandingOrders.NONE.unregister(new NodeId(9))));

        assertFound(
                healthy.with(without).with(former.described(), NOW).with(former.standby(1, 1, 100 * MB, 100 * MB), NOW),
                Health.DEGRADED,
                "n9 was unregistered by an operator, but its agent is still running. Stop the agent, or register the"
                        + " node again with pgbaton standby register --node-id 9.");
    }

    @Test
    void haltOutranksElectionWhichOutranksMissingPrimary() {
        Phase freezing = new Phase.Freezing(new Term(4), Reason.PRIMARY_RELEASED, true, null);
        Phase halted = new Phase.Halted(Reason.NO_CANDIDATE, "start n2.");

        assertThat(Diagnosis.of(with(freezing).with(N1.fenced(2, 3), NOW).at(NOW))
                        .health())
                .isEqualTo(Health.FAILING_OVER);
        assertFound(
                with(freezing),
                Health.FAILING_OVER,
                "An election for term 4 is in progress: PostgreSQL on the primary stopped and its agent released the lease.");
        assertFound(with(halted), Health.HALTED, "The cluster is halted: no node is eligible for promotion. Start n2.");
    }

    @Test
    void statusListsEveryNodeWithItsLease() {
        ClusterStatus report =
                StatusReport.of(healthy.with(N2.fenced(2, 3), NOW).at(NOW));

        assertThat(report.standing().phase()).isEqualTo("steady");
        assertThat(report.primary()).isEqualTo(N1.id());
        assertThat(report.nodes())
                .extracting(node -> node.reported().lease())
                .containsExactly("held", "released", "none");
        NodeStatus third = report.nodes().get(2);
        NodeStatus.Position position = Objects.requireNonNull(third.reported().position());
        assertThat(position.lagBytes()).isZero();
        assertThat(position.upstream()).isEqualTo(N1.id());
        assertThat(List.of(third.profile().name(), third.status())).containsExactly("n3", "  running");
    }
}
