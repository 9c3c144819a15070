package io.pgbaton.monitor.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterReadinessTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final long MB = 1L << 20;
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);
    private static final Node N3 = Node.of("orders", 3);

    private static ClusterReadiness of(ClusterPolicy policy, long written, long received, long replayed) {
        ClusterView view = Views.steady("orders", 1, 3);
        MonitoredCluster picture = MonitoredCluster.unknown(new ClusterId("orders"))
                .with(new ClusterView(
                        view.cluster(), view.version(), view.reign(), view.phase(), view.members(), policy))
                .with(N1.described(), NOW)
                .with(N1.primary(1, written), NOW)
                .with(N2.standby(1, 1, received, replayed), NOW)
                .with(N3.standby(1, 1, received / 2, replayed / 2), NOW);
        return ClusterReadiness.of(picture.at(NOW), FailoverParameters.DEFAULTS);
    }

    private static List<String> findings(ClusterReadiness readiness) {
        return readiness.reasons().stream()
                .map(ClusterReadiness.Reason::finding)
                .toList();
    }

    @Test
    void estimatesDowntimeAndLossOfHealthyCluster() {
        ClusterReadiness ready = of(ClusterPolicy.NONE, 5_000, 4_500, 4_500);

        assertThat(ready).isEqualTo(new ClusterReadiness(100, List.of(), 3_630L, 500L, false));
    }

    @Test
    void lossIsUnknownWithoutPrimaryWalPosition() {
        MonitoredCluster picture = MonitoredCluster.unknown(new ClusterId("orders"))
                .with(Views.steady("orders", 1, 3))
                .with(N2.standby(1, 1, 5, 5), NOW);

        assertThat(ClusterReadiness.of(picture.at(NOW), FailoverParameters.DEFAULTS)
                        .expectedLossBytes())
                .isNull();
    }

    @Test
    void includesReplayBacklogInDowntime() {
        ClusterReadiness ready = of(ClusterPolicy.NONE, 700 * MB, 700 * MB, 60 * MB);

        assertThat(ready.expectedMillis()).isBetween(13_600L, 13_700L);
        assertThat(ready.expectedLossBytes()).isZero();
    }

    @Test
    void expectsNoLossWithSynchronousReplication() {
        ClusterPolicy one =
                ClusterPolicy.NONE.with(new ClusterPolicy.Synchronous(1, List.of(new NodeId(2), new NodeId(3))));

        assertThat(of(one, 90 * MB, 20 * MB, 20 * MB).expectedLossBytes()).isZero();
        assertThat(findings(of(one, 90 * MB, 20 * MB, 20 * MB))).doesNotContain("successor_too_far_behind");
    }

    @Test
    void standbyBeyondMaximumLagIsNotPromotedAutomatically() {
        ClusterReadiness late = of(ClusterPolicy.NONE, 90 * MB, 20 * MB, 20 * MB);

        assertThat(late.score()).isZero();
        assertThat(late.reasons().getFirst().sentence())
                .startsWith("The best standby, n2, is missing 70")
                .endsWith("exceeds the maximum lag for automatic failover.");
        assertThat(late.expectedMillis()).isNull();
        assertThat(late.expectedLossBytes()).isEqualTo(70 * MB);
    }

    @Test
    void hasNoEstimateWhenOperatorActionIsRequired() {
        ClusterPolicy paused =
                ClusterPolicy.NONE.with(new ClusterPolicy.Pause("alice", "new disks", NOW.minusSeconds(60), null));
        ClusterPolicy again = ClusterPolicy.NONE.with(
                new ClusterPolicy.LastFailover(NOW.minus(Duration.ofMinutes(4)), new Term(3), false));

        assertThat(of(paused, 5, 5, 5)).satisfies(ready -> {
            assertThat(ready.score()).isEqualTo(50);
            assertThat(ready.expectedMillis()).isNull();
            assertThat(ready.reasons().getFirst().sentence())
                    .isEqualTo(
                            "alice paused automatic failover (new disks). Run `pgbaton service unpause` to resume it.");
        });
        assertThat(findings(of(again, 5, 5, 5))).containsExactly("acknowledgement_needed");
    }

    @Test
    void hasNoEstimateWithoutStandby() {
        MonitoredCluster alone = MonitoredCluster.unknown(new ClusterId("orders"))
                .with(Views.steady("orders", 1, 2))
                .with(N1.primary(1, 5), NOW)
                .with(N2.withState(1, ServerState.CRASHED), NOW);

        ClusterReadiness ready = ClusterReadiness.of(alone.at(NOW), FailoverParameters.DEFAULTS);

        assertThat(ready.score()).isZero();
        assertThat(ready.expectedMillis()).isNull();
        assertThat(ready.expectedLossBytes()).isNull();
        assertThat(findings(ready)).contains("no_electable_standby");
    }
}
