package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests that one unreadable record in a response does not hide the others.
class UnreadableRecordTest {

    private static final Map<String, Object> UNREADABLE = Map.of("cluster", "crm", "health", "OK");

    @AutoClose
    private final StubService service = new StubService();

    @BeforeEach
    void record() {
        service.returning(
                        "/api/v1/clusters",
                        List.of(ClusterFixtures.healthyOrders(), UNREADABLE, ClusterFixtures.billing()))
                .returning("/api/v1/clusters/orders", ClusterFixtures.healthyOrders())
                .returning("/api/v1/clusters/billing", ClusterFixtures.billing())
                .returning("/api/v1/clusters/crm", UNREADABLE)
                .returning("/api/v1/clusters/orders/view", ClusterFixtures.view(1, 7))
                .returning("/api/v1/clusters/billing/view", ClusterView.empty(new ClusterId("billing")));
    }

    private Run run(String... arguments) {
        return Run.line("--monitor-url " + service.url() + " --failover-url " + service.url(), arguments);
    }

    @Test
    void fleetShowListsUnreadableCluster() {
        Run table = run("fleet", "show");

        assertThat(table.out())
                .containsPattern(" crm +\\| \\? .*unreadable, an invalid ClusterStatus \\(")
                .containsSubsequence("crm", "billing | down", "orders  | ok", "3 clusters, 1 healthy, 2 unhealthy");
        assertThat(table.code()).isEqualTo(ExitCode.ISSUES_FOUND);
        assertThat(run("fleet", "show", "--csv").out()).isEqualTo("""
                crm,unreadable,-1,-1,-1,-1,-1
                billing,down,1,0,0,1,-1
                orders,ok,1,2,2,7,16777216
                """);
        assertThat(run("fleet", "show", "--json", "--name", "c*").err()).startsWith("crm: unreadable");
        assertThat(run("fleet", "show", "--name", "orders").code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void fleetWatchListsUnreadableCluster() {
        Run watched = run("fleet", "watch", "--count", "1");

        assertThat(watched.out()).contains("3 clusters, 1 healthy, 2 unhealthy", "crm", "billing", "orders");
        assertThat(watched.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void clusterShowListsRemainingClusters() {
        Run result = run("cluster", "show", "--all");

        assertThat(result.out()).contains("orders-3", "billing-1");
        assertThat(result.err()).startsWith("crm: unreadable");
        assertThat(result.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void serviceStatusReportsUnreadableStatusOrView() {
        Run unknown = run("service", "status");
        service.returning("/api/v1/clusters/crm/view", Map.of("cluster", "crm"));
        Run unreadable = run("service", "status");
        Run csv = run("service", "status", "--csv");

        assertThat(unknown.out()).containsPattern(" crm +\\| \\? ").contains(" orders ", " billing ");
        assertThat(unknown.err()).contains("crm: no stub for /api/v1/clusters/crm/view");
        assertThat(unreadable.err()).startsWith("crm: ").contains("an invalid ClusterView");
        assertThat(unreadable.code()).isEqualTo(ExitCode.ISSUES_FOUND);
        assertThat(csv.out()).contains("orders,3,orders-3,", "billing,1,billing-1,");
        assertThat(csv.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void clusterEventSkipsUnreadableEventsAndClusters() {
        service.returning(
                "/api/v1/events",
                List.of(
                        ClusterFixtures.event("server_up", null, true, "it is up"),
                        Map.of("cluster", "crm", "id", "x"),
                        ClusterFixtures.event("server_down", null, false, "it is down")));
        Run all = run("cluster", "event");
        Run ofOne = run("cluster", "event", "--cluster", "crm");

        assertThat(all.out()).containsSubsequence("it is up", "it is down");
        assertThat(all.err()).contains("skipped an event of crm: unreadable, an invalid ClusterEvent");
        assertThat(all.code()).isEqualTo(ExitCode.ISSUES_FOUND);
        assertThat(ofOne.out()).containsSubsequence("it is up", "it is down");
    }
}
