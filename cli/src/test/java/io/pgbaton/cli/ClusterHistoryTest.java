package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Sparkline;
import io.pgbaton.contracts.fleet.HistorySample;
import io.pgbaton.contracts.id.NodeId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterHistoryTest {

    @AutoClose
    private final StubService monitor = new StubService();

    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    private Run history(List<HistorySample> samples, String... options) {
        monitor.returning("/api/v1/history", samples)
                .returning("/api/v1/clusters/orders", ClusterFixtures.healthyOrders());
        return Run.line("cluster history orders --monitor-url " + monitor.url(), options);
    }

    private HistorySample sample(int secondsAgo, int standby, long received, long replayed) {
        return new HistorySample(now.minusSeconds(secondsAgo), new NodeId(1), new NodeId(standby), received, replayed);
    }

    @Test
    void printsPeakLagAndChartForEachStandby() {
        Run run = history(List.of(
                sample(600, 2, 0, 0), sample(450, 2, 12_000_000, 4_777_216), sample(5, 2, 0, 0), sample(300, 3, 0, 0)));

        assertThat(run.out().lines().toList()).hasSize(4);
        assertThat(run.out())
                .startsWith(" Standby  | Current | Peak    | Peak at ")
                .contains("Last 15min");
        assertThat(run.out().lines().toList().get(2))
                .startsWith(" orders-2 | 0 bytes | 16 MB ")
                .contains("█");
        assertThat(run.out().lines().toList().get(3))
                .startsWith(" orders-3 | 16 MB   | 0 bytes ")
                .doesNotContain("█");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(monitor.requests().getFirst())
                .contains("cluster=orders&from=")
                .doesNotContain("node=");
    }

    @Test
    void sampleWithoutLagIsNotChartedAsZero() {
        Run run = history(
                List.of(sample(600, 2, 4096, 0), new HistorySample(now, new NodeId(1), new NodeId(3), null, null)));

        assertThat(run.out()).contains("orders-2").doesNotContain("orders-3");
    }

    @Test
    void removedClusterKeepsItsHistoryAndEvents() {
        monitor.returning("/api/v1/history", List.of(sample(600, 2, 4096, 0)))
                .failing("/api/v1/clusters/orders", 404, "it was removed from the fleet")
                .returning("/api/v1/events", List.of(ClusterFixtures.event("cluster_removed", null, true, "removed")));

        Run history = Run.line("cluster history orders --monitor-url", monitor.url());
        Run events = Run.line("cluster event orders --monitor-url", monitor.url());

        assertThat(history.out().lines().toList().get(2)).contains("node 2", "4096 bytes");
        assertThat(events.out()).contains("cluster_removed");
        assertThat(List.of(history.code(), events.code())).containsOnly(ExitCode.SUCCESS);
    }

    @Test
    void showsPromotedStandbyAsPrimary() {
        Run run = history(List.of(sample(600, 1, 4096, 0)));

        assertThat(run.out().lines().toList().get(2)).startsWith(" orders-1 | primary | 4096 bytes ");
    }

    @Test
    void currentLagComesFromLiveStatus() {
        Run run = history(List.of(sample(3_600, 2, 500_000_000, 0)), "--last", "7d");

        assertThat(run.out().lines().toList().get(2)).startsWith(" orders-2 | 0 bytes | 477 MB ");
    }

    @Test
    void sendsNodeAndPeriodFilters() {
        history(List.of(), "--node-id", "2", "--last", "2h");

        Instant from = Instant.parse(
                monitor.requests().getFirst().replaceFirst(".*&from=", "").replaceFirst("&.*", ""));
        assertThat(monitor.requests().getFirst()).contains("&node=2&");
        assertThat(from).isBetween(now.minusSeconds(7_200), Instant.now().minusSeconds(7_200));
    }

    @Test
    void csvAndJsonListEverySample() {
        assertThat(history(List.of(sample(5, 2, 7, 8)), "--csv").out()).isEqualTo(now.minusSeconds(5) + ",2,1,7,8\n");
        assertThat(history(List.of(sample(5, 2, 7, 8)), "--json").out())
                .contains(now.minusSeconds(5).toString());
    }

    @Test
    void reportsEmptyHistory() {
        assertThat(history(List.of()).out()).isEqualTo("No samples of orders in the last 15min\n");
    }

    @Test
    void rejectsInvalidPeriod() {
        Run run = history(List.of(), "--last", "soon");

        assertThat(run.err()).contains("--last soon: expected a positive number followed by s, min, h or d");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void chartScalesToMaximumAndLeavesUnknownValuesBlank() {
        assertThat(Sparkline.of(0, 1, 50, 100, Sparkline.UNKNOWN)).isEqualTo("▁▂▅█ ");
    }
}
