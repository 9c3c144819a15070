package io.pgbaton.monitor.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.diagnose.ClusterReadiness;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.diagnose.FindingChange;
import io.pgbaton.monitor.diagnose.FindingDebouncer;
import io.pgbaton.monitor.diagnose.FindingKey;
import io.pgbaton.monitor.diagnose.OpenFinding;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.FindingThresholds;
import io.pgbaton.monitor.fleet.FleetPicture;
import io.pgbaton.monitor.fleet.LiveCluster;
import io.pgbaton.monitor.fleet.MonitoredCluster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What the monitor reports between the loss of a cluster's view and its restoration.
class LostViewTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final Node N1 = Node.of("orders", 1);
    private static final Node N2 = Node.of("orders", 2);
    private static final ClusterView OLDER = Views.steady("orders", 1, 2);
    private static final ClusterView NEWER = Views.labelled(OLDER, Map.of("team", "payments"));

    private static LiveCluster withoutView() {
        FleetPicture fleet = new FleetPicture(FindingThresholds.DEFAULTS);
        fleet.apply(N1.primary(1, 5), NOW);
        fleet.apply(N2.standby(1, 1, 5, 5), NOW);
        return fleet.cluster(ORDERS).orElseThrow();
    }

    private static void assertFailoverUnavailable(ClusterSnapshot now) {
        ClusterStatus status = StatusReport.of(now);
        assertThat(status.health()).isEqualTo(Health.DEGRADED);
        assertThat(status.standing().phase()).isEqualTo("unknown");
        assertThat(status.standing().issues())
                .singleElement()
                .asString()
                .contains("Automatic failover is unavailable", "docs/troubleshooting/kafka-outage.md");
        assertThat(status.nodes()).extracting(NodeStatus::status).containsExactly("* running", "  running");
        ClusterReadiness readiness = ClusterReadiness.of(now, FailoverParameters.DEFAULTS);
        assertThat(readiness.score()).isZero();
        assertThat(readiness.expectedMillis()).isNull();
    }

    @Test
    void aRestartedMonitorRecognizesTheLossByTheAgentsTerms() {
        LiveCluster cluster = withoutView();
        assertFailoverUnavailable(cluster.at(NOW));

        cluster.apply(OLDER, 0, 0);
        assertThat(StatusReport.of(cluster.at(NOW)).health()).isEqualTo(Health.OK);
    }

    @Test
    void aRunningMonitorKeepsTheLabelsAndAcceptsAnOlderRestoredView() {
        LiveCluster cluster = withoutView();
        cluster.apply(NEWER, 0, 40);
        cluster.markViewLost();
        assertFailoverUnavailable(cluster.at(NOW));
        assertThat(cluster.at(NOW).view().labels()).containsEntry("team", "payments");

        cluster.apply(OLDER, 0, 0);
        assertThat(cluster.at(NOW).view()).isEqualTo(OLDER);
        assertThat(StatusReport.of(cluster.at(NOW)).health()).isEqualTo(Health.OK);
    }

    @Test
    void anOlderViewIsAcceptedOnlyIfItFollowsInTheSamePartition() {
        LiveCluster cluster = withoutView();
        cluster.apply(NEWER, 0, 40);
        cluster.apply(OLDER, 0, 39);
        cluster.apply(OLDER, 1, 90);
        assertThat(cluster.at(NOW).view()).isEqualTo(NEWER);

        cluster.apply(OLDER, 0, 41);
        assertThat(cluster.at(NOW).view()).isEqualTo(OLDER);
    }

    @Test
    void aClusterWithoutAViewAndWithoutAWriterIsDown() {
        MonitoredCluster crashed = MonitoredCluster.unknown(ORDERS).with(N1.withState(1, ServerState.CRASHED), NOW);

        ClusterStatus status = StatusReport.of(crashed.at(NOW));
        assertThat(status.health()).isEqualTo(Health.DOWN);
        assertThat(status.standing().issues()).contains("No node reports that it accepts writes.");
    }

    @Test
    void openFindingsAreNotResolvedWithoutAView() {
        List<OpenFinding> open = List.of(new OpenFinding(
                "f1", ORDERS, new FindingKey("node_silent", N2.id(), ""), Severity.WARNING, NOW, "n2 is silent"));
        FindingDebouncer ledger = new FindingDebouncer();
        Instant later = NOW.plusSeconds(120);
        ledger.evaluate(
                MonitoredCluster.unknown(ORDERS).with(N1.primary(1, 5), NOW).at(NOW), open);

        assertThat(ledger.evaluate(
                        MonitoredCluster.unknown(ORDERS)
                                .with(N1.primary(2, 5), later)
                                .at(later),
                        open))
                .singleElement()
                .isInstanceOfSatisfying(
                        FindingChange.Opened.class,
                        opens -> assertThat(opens.found().kind().name()).isEqualTo("view_missing"));
    }
}
