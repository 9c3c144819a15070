package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class FleetShowTest {

    @AutoClose
    private final StubService monitor = new StubService();

    private Run show(String... options) {
        monitor.returning("/api/v1/clusters", List.of(ClusterFixtures.healthyOrders(), ClusterFixtures.billing()));
        return run(options);
    }

    private Run run(String... options) {
        return Run.line("fleet show --monitor-url " + monitor.url(), options);
    }

    @Test
    void listsLeastHealthyClusterFirst() {
        Run run = show();

        assertThat(run.out()).isEqualTo("""
                 Cluster | Health | Primary   | Standbys | Term | Max lag | Failover | Last drill | Version | Outdated | Issue
                ---------+--------+-----------+----------+------+---------+----------+------------+---------+----------+------------------------------
                 billing | down   | billing-1 | 0 of 0   | 1    | ?       | ?        | ?          | ?       | ?        | there is no writable primary
                 orders  | ok     | orders-1  | 2 of 2   | 7    | 16 MB   | ?        | ?          | 15.14   | ?        |

                2 clusters, 1 healthy, 1 unhealthy
                """);
        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void filtersSortsAndLimitsClusters() {
        assertThat(show("--sick", "--csv").out()).isEqualTo("billing,down,1,0,0,1,-1\n");
        assertThat(show("--name", "or*s", "--csv").out()).isEqualTo("orders,ok,1,2,2,7,16777216\n");
        assertThat(show("--sort", "LAG", "--limit", "1", "--csv").out()).startsWith("orders,");
        assertThat(show("--sick", "--json").out()).contains("\"billing\"").doesNotContain("\"orders\"");
        assertThat(show("--name", "or*s").code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void emptyFleetIsHealthy() {
        monitor.returning("/api/v1/clusters", List.of());

        Run run = run();

        assertThat(run.out()).endsWith("0 clusters, 0 healthy, 0 unhealthy\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void rejectsUnknownSortKey() {
        Run run = show("--sort", "size");

        assertThat(run.err()).contains("size").contains("HEALTH");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }
}
