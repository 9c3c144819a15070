package io.pgbaton.monitor.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.diagnose.check.LogicalSlotUnprotected;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the findings about what a failover or restart needs or loses, and their effect on the readiness score.
class FailoverRiskFindingsTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);
    private static final Node N3 = Node.of("orders", 3);
    private static final ServerVitals.LogicalSlot CDC = new ServerVitals.LogicalSlot("cdc", true);
    private static final String NO_PRIVILEGE = "the agent's role lacks the EXECUTE privilege on pg_promote";

    /// n2 is 100 bytes behind the primary, and n3 is 900 bytes behind.
    private final MonitoredCluster healthy = MonitoredCluster.unknown(N1.cluster())
            .with(Views.steady("orders", 1, 3))
            .with(N1.primary(1, 1_000), NOW)
            .with(N2.standby(1, 1, 900, 900), NOW)
            .with(N3.standby(1, 1, 100, 100), NOW)
            .with(N1.described(slots(), NOW), NOW)
            .with(N2.described(slots(), NOW), NOW)
            .with(N3.described(slots(), NOW), NOW);

    private static ServerVitals slots(ServerVitals.LogicalSlot... slots) {
        return vitals(List.of(slots), List.of(), null);
    }

    private static ServerVitals vitals(
            List<ServerVitals.LogicalSlot> logical, List<String> pendingRestart, @Nullable Long unlogged) {
        return new ServerVitals(
                List.of(), List.of(), null, new ServerVitals.Ages(1, 0), Map.of(), logical, pendingRestart, unlogged);
    }

    private static NodeDescribed primary(int major, ServerVitals vitals) {
        NodeProfile base = N1.profile();
        NodeProfile.Software software = new NodeProfile.Software("0.1.0", major * 10_000 + 2);
        NodeProfile profile = new NodeProfile(base.name(), base.kind(), base.election(), base.address(), software);
        return new NodeDescribed(
                N1.cluster(),
                N1.id(),
                N1.boot(),
                profile,
                N1.described(vitals, NOW).readiness(),
                null);
    }

    private static List<String> findings(MonitoredCluster cluster) {
        return Diagnosis.allFindings(cluster.at(NOW)).stream()
                .map(found -> found.kind().name() + ": " + found.sentence())
                .toList();
    }

    private static ClusterReadiness readiness(MonitoredCluster cluster) {
        return ClusterReadiness.of(cluster.at(NOW), FailoverParameters.DEFAULTS);
    }

    private static ClusterView view(ClusterPolicy policy, NodeId... manual) {
        ClusterView view = Views.steady("orders", 1, 3);
        List<ClusterView.Member> members = new ArrayList<>();
        for (ClusterView.Member member : view.members()) {
            NodeProfile base = member.profile();
            NodeProfile.Election election =
                    new NodeProfile.Election(100, "default", !List.of(manual).contains(member.node()));
            NodeProfile profile = new NodeProfile(base.name(), base.kind(), election, base.address(), base.software());
            members.add(new ClusterView.Member(member.node(), profile, true, member.upstream()));
        }
        return new ClusterView(view.cluster(), view.version(), view.reign(), view.phase(), members, policy);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            15 | false | PostgreSQL 15 cannot keep logical slots on a standby.
            16 | false | List the slot in failover_slots and enable hot_standby_feedback on all nodes.
            17 | false | Enable failover for the slot or its subscription.
            18 | true  | Enable sync_replication_slots, hot_standby_feedback and use_replication_slots on all nodes.
            """)
    void namesSlotStandbysAndRemedy(int major, boolean failover, String remedy) {
        assertThat(findings(healthy.with(primary(major, slots(new ServerVitals.LogicalSlot("cdc", failover))), NOW)))
                .containsExactly("logical_slot_unprotected: The logical replication slot cdc would be lost in a"
                        + " failover to n2 or n3. " + remedy);
    }

    @Test
    void slotIsProtectedOnceEveryPromotableStandbyHasCopy() {
        MonitoredCluster oneCopy = healthy.with(primary(17, slots(CDC)), NOW).with(N2.described(slots(CDC), NOW), NOW);

        assertThat(findings(oneCopy)).singleElement().asString().contains("in a failover to n3.");
        assertThat(findings(oneCopy.with(N3.described(slots(CDC), NOW), NOW))).isEmpty();
    }

    @Test
    void slotFindingStaysOpenWhileStandbysAreUnreachable() {
        MonitoredCluster unprotected = healthy.with(primary(17, slots(CDC)), NOW);
        Instant later = NOW.plusSeconds(60);
        LogicalSlotUnprotected check = new LogicalSlotUnprotected();

        assertThat(check.canEvaluate(unprotected.at(NOW), null)).isTrue();
        assertThat(check.canEvaluate(
                        unprotected.with(N1.primary(2, 1_000), later).at(later), null))
                .isFalse();
    }

    @Test
    void manySlotsAreDeductedOnce() {
        ServerVitals two = slots(CDC, new ServerVitals.LogicalSlot("search", true));
        ClusterReadiness readiness = readiness(healthy.with(primary(17, two), NOW));

        assertThat(readiness.score()).isEqualTo(85);
        assertThat(readiness.reasons().getFirst().sentence()).endsWith("In total, 2 slots are affected.");
    }

    @Test
    void slotCopyOnStandbyIsNeitherIdleNorUnused() {
        ServerVitals copy = new ServerVitals(
                List.of(),
                List.of(new ServerVitals.Slot("cdc", 5, false)),
                null,
                new ServerVitals.Ages(1, 0),
                Map.of(),
                List.of(CDC),
                List.of(),
                null);
        NodeDescribed described = new NodeDescribed(
                N2.cluster(),
                N2.id(),
                N2.boot(),
                N2.profile(),
                N2.described(copy, NOW).readiness(),
                null,
                new NodeDescribed.Condition(null, null, Map.of("cdc", 5L, "leftover", 5L)));

        assertThat(findings(healthy.with(described, NOW)))
                .singleElement()
                .asString()
                .startsWith("slot_unused: The standby n2 has the unused replication slot leftover");
    }

    @Test
    void unloggedTablesAreAdvice() {
        MonitoredCluster cluster = healthy.with(N1.described(vitals(List.of(), List.of(), 3L), NOW), NOW);

        assertThat(findings(cluster))
                .containsExactly("unlogged_tables: The primary has 3 unlogged relations. A restart, switchover or"
                        + " failover empties unlogged tables.");
        assertThat(Diagnosis.isAdvice("unlogged_tables")).isTrue();
        assertThat(readiness(cluster).score()).isEqualTo(100);
    }

    @Test
    void namesSettingsThatWaitForRestart() {
        ServerVitals pending = vitals(List.of(), List.of("max_connections", "shared_buffers"), null);

        assertThat(findings(healthy.with(N2.described(pending, NOW), NOW)))
                .containsExactly("restart_pending: n2 must be restarted to apply max_connections, shared_buffers.");
    }

    @Test
    void reportsPgBouncerThatAgentCannotControl() {
        NodeDescribed base = N2.described(slots(), NOW);
        NodeDescribed failing = new NodeDescribed(
                N2.cluster(),
                N2.id(),
                N2.boot(),
                base.profile(),
                base.readiness(),
                new NodeDescribed.Pooler(null, "database app is still paused"));

        assertThat(findings(healthy.with(failing, NOW)))
                .containsExactly(
                        "pooler_not_controlled: n2 cannot control its PgBouncer: database app is still paused.");
    }

    @Test
    void reportsClientThatUsesNameOfStandbyThatIsDown() {
        Instant later = NOW.plusSeconds(60);
        Fitness fitness = new Fitness(
                List.of(
                        Defect.of(Defect.FOREIGN_SENDER, Defect.Impact.WARNING, "shares its name", "rename the client")
                                .at(N2.id()),
                        Defect.of("login", Defect.Impact.WARNING, "rejects n1", "start it")
                                .at(N2.id())),
                Map.of(),
                List.of());
        NodeDescribed base = N1.described(slots(), later);
        NodeDescribed described = new NodeDescribed(
                N1.cluster(),
                N1.id(),
                N1.boot(),
                base.profile(),
                base.readiness(),
                null,
                null,
                later,
                null,
                null,
                fitness);
        MonitoredCluster cluster = healthy.with(N1.primary(2, 1_000), later).with(described, later);

        assertThat(Diagnosis.allFindings(cluster.at(later)))
                .filteredOn(found -> found.kind().name().equals("node_at_risk"))
                .extracting(found -> found.sentence())
                .containsExactly("n2 shares its name; rename the client.");
    }

    @Test
    void blockedStandbyIsNotTheSuccessor() {
        MonitoredCluster cluster = healthy.with(N2.blocked(slots(), NO_PRIVILEGE), NOW);

        assertThat(findings(cluster))
                .containsExactly("promotion_blocked: n2 cannot be promoted: " + NO_PRIVILEGE + ".");
        assertThat(readiness(healthy).expectedLossBytes()).isEqualTo(100);
        assertThat(readiness(cluster).expectedLossBytes()).isEqualTo(900);
    }

    @Test
    void clusterCannotFailOverIfEveryStandbyIsBlocked() {
        MonitoredCluster cluster =
                healthy.with(N2.blocked(slots(), NO_PRIVILEGE), NOW).with(N3.blocked(slots(), NO_PRIVILEGE), NOW);
        ClusterReadiness withFindingsDisabled =
                ClusterReadiness.of(cluster.at(NOW), List.of(), FailoverParameters.DEFAULTS);

        assertThat(findings(cluster)).contains("no_electable_standby: No standby can be promoted if n1 fails.");
        assertThat(readiness(cluster).score()).isZero();
        assertThat(readiness(cluster).expectedMillis()).isNull();
        assertThat(withFindingsDisabled.score()).isZero();
    }

    @Test
    void manualStandbyIsNotPromotedAutomatically() {
        ClusterReadiness allManual = readiness(healthy.with(view(ClusterPolicy.NONE, N2.id(), N3.id())));

        assertThat(readiness(healthy.with(view(ClusterPolicy.NONE, N2.id()))).expectedLossBytes())
                .isEqualTo(900);
        assertThat(allManual.reasons())
                .extracting(ClusterReadiness.Reason::finding)
                .containsExactly("failover_manual");
        assertThat(allManual.score()).isEqualTo(50);
        assertThat(allManual.expectedMillis()).isNull();
    }

    @Test
    void synchronousClusterNeedsQuorum() {
        ClusterPolicy either = ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(1, List.of(N2.id(), N3.id())));

        ClusterReadiness readiness =
                readiness(healthy.with(view(either)).with(N3.withState(2, ServerState.CRASHED), NOW));

        assertThat(readiness.reasons().getFirst().finding()).isEqualTo("synchronous_successor_missing");
        assertThat(readiness.score()).isZero();
        assertThat(readiness.expectedMillis()).isNull();
    }

    @Test
    void asynchronousStandbyTakesOverIfTheSynchronousOneCanOnlySupplyWal() {
        ClusterPolicy onlyN2 = ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(1, List.of(N2.id())));

        ClusterReadiness readiness = readiness(healthy.with(view(onlyN2)).with(N2.blocked(slots(), NO_PRIVILEGE), NOW));

        assertThat(readiness.reasons())
                .extracting(ClusterReadiness.Reason::finding)
                .doesNotContain("synchronous_successor_missing");
        assertThat(readiness.expectedMillis()).isNotNull();
    }
}
