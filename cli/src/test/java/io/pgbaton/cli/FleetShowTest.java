package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FleetShowTest {

    private final StubService monitor = new StubService();

    @AfterEach
    void stop() {
        monitor.close();
    }

    private Run show(String... options) {
        monitor.returning("/api/v1/clusters", List.of(ClusterFixtures.healthyOrders(), ClusterFixtures.billing()));
        return run(options);
    }

    private Run run(String... options) {
        List<String> arguments = new ArrayList<>(List.of("fleet", "show", "--monitor-url", monitor.url()));
        arguments.addAll(List.of(options));
        return Run.of(arguments.toArray(String[]::new));
    }

    @Test
    void listsLeastHealthyClusterFirst() {
        Run run = show();

        assertThat(run.out()).isEqualTo("""
                 Cluster | Health | Primary   | Standbys | Term | Max lag | Issue
                ---------+--------+-----------+----------+------+---------+------------------------------
                 billing | down   | billing-1 | 0 of 0   | 1    | ?       | there is no writable primary
                 orders  | ok     | orders-1  | 2 of 2   | 7    | 16 MB   |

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
    void rejectsZeroLimit() {
        Run run = show("--limit", "0");

        assertThat(run.err()).contains("--limit 0 is out of range: must be at least 1");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void rejectsUnknownSortKey() {
        Run run = show("--sort", "size");

        assertThat(run.err()).contains("size").contains("HEALTH");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }
}
