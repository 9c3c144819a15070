package io.pgbaton.monitor.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.diagnose.Diagnosis;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MonitoredClusterTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);

    private final MonitoredCluster steady =
            MonitoredCluster.unknown(new ClusterId("orders")).with(Views.steady("orders", 1, 2));

    private final MonitoredCluster running =
            steady.with(N1.primary(1, 5_000), NOW).with(N2.standby(1, 1, 4_500, 4_000), NOW);

    @Test
    void statusTextMatchesRepmgr() {
        ClusterSnapshot now = running.at(NOW);

        assertThat(StatusText.of(now, N1.id())).isEqualTo("* running");
        assertThat(StatusText.of(now, N2.id())).isEqualTo("  running");
    }

    @Test
    void keepsLatestDescription() {
        MonitoredCluster first = running.with(N1.described(vitals(900, "100"), NOW), NOW);

        for (ServerVitals next : List.of(vitals(800, "100"), vitals(800, "200"))) {
            NodeDescribed description = N1.described(next, NOW.plusSeconds(10));
            assertThat(first.with(description, NOW).at(NOW).node(N1.id()).description())
                    .isEqualTo(description);
        }
        assertThat(first.with(N1.described(), NOW).at(NOW).node(N1.id()).description())
                .isEqualTo(N1.described());
    }

    @Test
    void reusesUnchangedSettingsAndProfile() {
        ServerVitals before = vitals(900, "100");
        NodeDescribed first = N1.described(before, NOW);

        MonitoredNode node = running.with(first, NOW)
                .with(N1.described(vitals(800, "100"), NOW), NOW)
                .at(NOW)
                .node(N1.id());

        assertThat(node.profile()).containsSame(first.profile());
        assertThat(node.vitals().map(ServerVitals::settings)).containsSame(before.settings());
    }

    private static ServerVitals vitals(long free, String connections) {
        return new ServerVitals(
                List.of(new ServerVitals.Volume("data", free, 1_000)),
                List.of(),
                null,
                new ServerVitals.Ages(free, 0),
                Map.of("max_connections", connections));
    }

    @Test
    void measuresLagFromLatestPrimaryPosition() {
        MonitoredCluster later = running.with(N1.primary(2, 9_000), NOW);

        assertThat(later.at(NOW).lagBytes(N2.id())).hasValue(5_000);
        assertThat(later.at(NOW).lagBytes(N1.id())).isEmpty();
    }

    @Test
    void usesStandbyLagUntilPrimaryReports() {
        MonitoredCluster alone = steady.with(N2.standby(1, 1, 4_500, 4_000), NOW);

        assertThat(alone.at(NOW).lagBytes(N2.id())).hasValue(500);
    }

    @Test
    void nodeIsUnreachableAfterThreeSecondsWithoutHeartbeat() {
        assertThat(StatusText.of(running.at(NOW.plusMillis(3_000)), N2.id())).isEqualTo("  running");
        assertThat(StatusText.of(running.at(NOW.plusMillis(3_001)), N2.id())).isEqualTo("? unreachable");
    }

    @Test
    void distinguishesCrashedFromHungServer() {
        MonitoredCluster crashed = running.with(N2.withState(2, ServerState.CRASHED), NOW);
        MonitoredCluster hung = running.with(N2.withState(2, ServerState.HUNG), NOW);

        assertThat(StatusText.of(crashed.at(NOW), N2.id())).isEqualTo("- failed");
        assertThat(StatusText.of(hung.at(NOW), N2.id())).isEqualTo("? running");
    }

    @Test
    void showsProgressAndEstimateWhileNodeReports() {
        Heartbeat starting = N2.withState(2, ServerState.STARTING);
        WorkProgress progress = new WorkProgress("replay", 430, 1_000, 3, 0);
        MonitoredCluster replaying = running.with(
                new Heartbeat(
                        starting.cluster(),
                        starting.node(),
                        starting.beat(),
                        starting.standing(),
                        new Heartbeat.Server(ServerState.STARTING, null, null, null, null, null, null, progress)),
                NOW);

        assertThat(StatusReport.of(replaying.at(NOW)).nodes())
                .extracting(NodeStatus::notes)
                .containsOnlyOnce("replaying WAL, 43 %, about 3 min left");
        assertThat(StatusReport.of(replaying.at(NOW.plusSeconds(60))).nodes())
                .extracting(NodeStatus::notes)
                .containsOnly("");
    }

    @Test
    void showsCloneProgress() {
        Heartbeat rebuilding = N2.withState(2, ServerState.REBUILDING);
        Heartbeat cloning = new Heartbeat(
                rebuilding.cluster(),
                rebuilding.node(),
                rebuilding.beat(),
                rebuilding.standing(),
                new Heartbeat.Server(ServerState.REBUILDING, null, null, null, null, new Copying(43, 100, 1), null));

        assertThat(StatusText.of(running.with(rebuilding, NOW).at(NOW), N2.id()))
                .isEqualTo("! rebuilding");
        assertThat(StatusText.of(running.with(cloning, NOW).at(NOW), N2.id())).isEqualTo("! cloning, 43 %");
    }

    @Test
    void marksRoleMismatch() {
        MonitoredCluster swapped = running.with(N2.primary(2, 6_000), NOW).with(N1.standby(2, 2, 6_000, 6_000), NOW);

        assertThat(StatusText.of(swapped.at(NOW), N2.id())).isEqualTo("! running as primary");
        assertThat(StatusText.of(swapped.at(NOW), N1.id())).isEqualTo("! running as standby");
        assertThat(swapped.at(NOW).writers()).containsExactly(N2.id());
    }

    @Test
    void marksUnregisteredNode() {
        Node unregistered = Node.of("orders", 9);
        ClusterSnapshot now =
                running.with(unregistered.standby(1, 1, 1, 1), NOW).at(NOW);

        assertThat(StatusText.of(now, unregistered.id())).isEqualTo("! running");
        assertThat(now.name(new NodeId(9))).isEqualTo("node 9");
    }

    @Test
    void duplicateHeartbeatDoesNotRefreshNode() {
        MonitoredCluster again = running.with(N2.standby(1, 1, 1, 1), NOW.plusSeconds(60));

        assertThat(again.at(NOW.plusSeconds(60)).isReporting(N2.id())).isFalse();
    }

    @Test
    void acceptsSequenceResetAfterAgentRestart() {
        Node restarted = new Node(N2.cluster(), N2.id(), "boot-2");

        MonitoredCluster back = running.with(N2.standby(50, 1, 1, 1), NOW).with(restarted.standby(1, 1, 7, 7), NOW);

        assertThat(back.at(NOW).node(N2.id()).position().orElseThrow().bytes()).isEqualTo(7);
    }

    @Test
    void ignoresSecondAgentWithSameNodeId() {
        Node own = new Node(N1.cluster(), N1.id(), "a1/3/host");
        Node copy = new Node(N1.cluster(), N1.id(), "b2/1/other");
        ClusterView named = Views.withInstallation(steady.view(), N1.id(), "a1");
        NodeDescribed elsewhere = new NodeDescribed(copy.cluster(), copy.id(), copy.boot(), copy.profileNamed("copy"));

        MonitoredCluster known = steady.with(named)
                .with(own.described(), NOW)
                .with(own.primary(1, 5_000), NOW)
                .with(elsewhere, NOW)
                .with(copy.withState(9, ServerState.CRASHED), NOW);
        // The reports arrive before the view.
        MonitoredCluster late = steady.with(own.described(), NOW)
                .with(own.primary(1, 5_000), NOW)
                .with(elsewhere, NOW)
                .with(copy.withState(9, ServerState.CRASHED), NOW)
                .with(named)
                .with(own.described(), NOW)
                .with(own.primary(2, 5_000), NOW);

        assertThat(List.of(known.at(NOW), late.at(NOW))).allSatisfy(now -> {
            assertThat(StatusText.of(now, N1.id())).isEqualTo("* running");
            assertThat(now.name(N1.id())).isEqualTo("n1");
            assertThat(Diagnosis.of(now).messages())
                    .contains("A second agent uses the node ID 1 of n1 and is ignored. Stop it, or give it a unique"
                            + " node_id.")
                    .noneMatch(sentence -> sentence.contains("primary"));
        });
    }

    @Test
    void switchesToAgentNamedByView() {
        Node former = new Node(N1.cluster(), N1.id(), "a1/3/host");
        Node next = new Node(N1.cluster(), N1.id(), "b2/1/other");
        ClusterView named = Views.withInstallation(steady.view(), N1.id(), "a1");
        MonitoredCluster two =
                steady.with(named).with(former.primary(1, 5_000), NOW).with(next.primary(1, 7_000), NOW);

        MonitoredCluster taken = two.with(Views.withInstallation(named, N1.id(), "b2"));

        assertThat(two.at(NOW).node(N1.id()).position().orElseThrow().bytes()).isEqualTo(5_000);
        assertThat(taken.at(NOW).node(N1.id()).position().orElseThrow().bytes()).isEqualTo(7_000);
    }

    @Test
    void ignoresOlderView() {
        MonitoredCluster newer = steady.with(Views.of("orders", 2, 2, new Phase.Steady()));

        assertThat(newer.view().primary()).contains(N2.id());
        assertThat(newer.with(io.pgbaton.contracts.decision.ClusterView.empty(new ClusterId("orders")))
                        .view())
                .isEqualTo(newer.view());
    }

    @Test
    void keepsLastSynchronousEventBeyondTheLimit() {
        MonitoredCluster withEvents =
                steady.with(Views.event("orders", "degraded", EventKind.SYNCHRONOUS_DEGRADED, "no standby", NOW));
        for (int i = 1; i <= 80; i++) {
            withEvents = withEvents.with(Views.event("orders", "e" + i, EventKind.SERVER_UP, "up", NOW.plusSeconds(i)));
        }

        assertThat(withEvents.recent()).hasSize(MonitoredCluster.RECENT_EVENTS);
        assertThat(withEvents.lastSynchronousEvent().orElseThrow().id()).isEqualTo("degraded");
    }

    @Test
    void keepsBoundedDistinctEventsNewestFirst() {
        MonitoredCluster withEvents = steady;
        for (int i = 0; i < 80; i++) {
            withEvents = withEvents.with(
                    Views.event("orders", "e" + i, EventKind.SERVER_UP, "up", NOW.plus(Duration.ofSeconds(i))));
        }
        withEvents = withEvents.with(Views.event("orders", "e79", EventKind.SERVER_UP, "up", NOW.plusSeconds(79)));

        assertThat(withEvents.recent()).hasSize(MonitoredCluster.RECENT_EVENTS);
        assertThat(withEvents.recent().getFirst().id()).isEqualTo("e79");
        assertThat(withEvents.recent()).doesNotHaveDuplicates();
    }

    @Test
    void ordersEventsByKafkaTimestamp() {
        MonitoredCluster withEvents = steady.with(
                        Views.event("orders", "lost", EventKind.FAILOVER_STARTED, "", NOW.plusSeconds(90))
                                .loggedAt(NOW))
                .with(Views.event("orders", "up", EventKind.FAILOVER_PROMOTE, "", NOW)
                        .loggedAt(NOW))
                .with(Views.event("orders", "back", EventKind.NODE_REJOIN, "", NOW.minusSeconds(90))
                        .loggedAt(NOW.plusSeconds(1)));

        assertThat(withEvents.recent()).extracting(ClusterEvent::id).containsExactly("back", "up", "lost");
    }

    @Test
    void standbyThatSkipsHeartbeatsBecomesUnreachableAsSoonAsThePrimary() {
        Heartbeat full = N2.standby(1, 1, 4_500, 4_000);
        MonitoredCluster paced = steady.with(
                new Heartbeat(
                        full.cluster(),
                        full.node(),
                        new Heartbeat.Beat(full.beat().boot(), 1, 1_000),
                        full.standing(),
                        full.server()),
                NOW);

        assertThat(paced.at(NOW.plusMillis(3_000)).isReporting(N2.id())).isTrue();
        assertThat(paced.at(NOW.plusMillis(3_001)).isReporting(N2.id())).isFalse();
    }
}
