package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.fleet.Obstacle;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every status command shows the monitor's obstacle, and reads codes instead of texts.
class ObstacleOutputTest {

    @AutoClose
    private final StubService service = new StubService()
            .returning("/api/v1/clusters/orders/view", ClusterView.empty(ClusterFixtures.ORDERS))
            .returning("/api/v1/clusters/orders/explanations", List.of());

    private Run run(String command) {
        return Run.line(
                command, "--cluster", "orders", "--failover-url", service.url(), "--monitor-url", service.url());
    }

    private void report(ClusterStatus status, List<ClusterStatus.Issue> findings, @Nullable Obstacle obstacle) {
        service.returning(
                "/api/v1/clusters/orders",
                new ClusterStatus(
                        status.cluster(),
                        status.health(),
                        status.standing(),
                        status.primary(),
                        status.nodes(),
                        null,
                        findings,
                        obstacle));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster show", "cluster explain", "service status"})
    void showsTheSameObstacle(String command) {
        report(
                ClusterFixtures.ordersWithALostStandby(),
                List.of(),
                Obstacle.of(Reason.LAG_UNKNOWN, "n2 is behind", false, "Promote it", "pgbaton x"));

        assertThat(run(command).out())
                .contains("OBSTACLE: orders: LAG_UNKNOWN: " + Reason.LAG_UNKNOWN.meaning()
                        + " (n2 is behind). pgbaton is waiting for an operator. Promote it: `pgbaton x`.");
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_UNAVAILABLE, blocked, ISSUES_FOUND",
        "FAILOVER_SERVICE_UNAVAILABLE, blocked, ISSUES_FOUND",
        "NO_CANDIDATE, blocked, SUCCESS",
        "FAILED_OVER_LATELY, limited, SUCCESS"
    })
    void serviceStatusShowsThatAHealthyClusterCannotFailOver(Reason reason, String cell, ExitCode code) {
        report(ClusterFixtures.healthyOrders(), List.of(), Obstacle.of(reason, "a fact", false, "Act", null));

        Run run = run("service status");

        assertThat(run.out()).containsPattern("\\| " + cell + " +\\| " + reason);
        assertThat(run.code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({
        "--json, LAG_ABOVE_LIMIT, SUCCESS",
        "--csv, LAG_ABOVE_LIMIT, SUCCESS",
        "--json, KAFKA_UNAVAILABLE, ISSUES_FOUND",
        "--csv, FAILOVER_SERVICE_UNAVAILABLE, ISSUES_FOUND"
    })
    void formatsForProgramsFailOnlyWithoutTheControlPlane(String format, Reason reason, ExitCode code) {
        report(ClusterFixtures.ordersWithALostStandby(), List.of(), Obstacle.of(reason, "a fact", false, "Act", null));

        Run run = run("service status " + format);

        assertThat(run.code()).isEqualTo(code);
        assertThat(run.out()).doesNotContain("OBSTACLE");
        assertThat(run.err()).contains("OBSTACLE: orders: " + reason);
        assertThat(run("service status").code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"service status --cluster orders", "service status"})
    void serviceStatusShowsAnUnregisteredClusterThatAnotherInstanceOwns(String command) {
        ClusterStatus healthy = ClusterFixtures.healthyOrders();
        ClusterStatus status =
                new ClusterStatus(healthy.cluster(), healthy.health(), healthy.standing(), null, healthy.nodes());
        try (StubService other = new StubService()
                .failing("/api/v1/clusters/orders/view", 404, "Unknown cluster")
                .returning("/api/v1/clusters/orders", status)
                .returning("/api/v1/clusters", List.of(status))) {
            Run run = Run.line(command, "--failover-url", other.url(), "--monitor-url", other.url());

            assertThat(run.out()).contains("| unregistered ");
            assertThat(run.err()).doesNotContain("Unknown cluster");
        }
    }

    @Test
    void serviceStatusDoesNotAssumeFailoverWithoutTheMonitor() {
        assertThat(run("service status").out())
                .contains("| unknown ", "the current obstacle is unknown")
                .doesNotContain("| on ");
    }

    @Test
    void nodeCheckIgnoresTheWording() {
        NodeStatus old = ClusterFixtures.standby(3, "  running", 0L, 0L);
        NodeStatus stopped = new NodeStatus(
                old.node(),
                old.profile(),
                old.role(),
                "other words",
                old.reported(),
                List.of(),
                null,
                null,
                NodeStatus.State.REPLAY_STOPPED);
        report(
                ClusterFixtures.orders(ClusterStatus.Health.DEGRADED, List.of("reworded"), stopped),
                List.of(new ClusterStatus.Issue("replay_stalled", old.node(), "reworded")),
                null);

        assertThat(run("node check --node-id 3 --replication-lag").out()).contains("CRITICAL", "reworded");
    }
}
