package io.pgbaton.fleet.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.fleet.FleetException;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FleetPlanTest {

    private final FleetPlan defaultPlan = FleetPlan.defaults(21_000, 1);

    @Test
    void clustersUsePostgresVersionsInTurn() {
        FleetPlan plan = FleetPlan.of(21_000, 1, 3, 0)
                .withPostgres(List.of("/13", "/18"))
                .insecure();

        assertThat(plan.nodes()).map(plan::postgresOf).containsExactly("/13", "/18", "/13");
        assertThat(plan.postgresOf(plan.history())).isEqualTo("/13");
    }

    @Test
    void hasOrdersWithTwoStandbysAndBillingWithOneByDefault() {
        assertThat(defaultPlan.nodes())
                .extracting(NodePlan::label)
                .containsExactly("orders/n1", "orders/n2", "orders/n3", "billing/n1", "billing/n2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders/n2", "orders/2", "orders-2", "orders-n2"})
    void findsNodeByEveryNotation(String text) {
        assertThat(defaultPlan.node(text).label()).isEqualTo("orders/n2");
    }

    @Test
    void rejectsUnknownNodeAndListsValidNames() {
        assertThatThrownBy(() -> defaultPlan.node("orders/n9"))
                .isInstanceOf(FleetException.class)
                .hasMessageContaining("orders/n9")
                .hasMessageContaining("orders/n1, orders/n2, orders/n3");
    }

    @Test
    void assignsUniquePortsWithinRangeToLargestFleet() {
        FleetPlan largest = FleetPlan.of(20_000, 3, FleetPlan.MAX_CLUSTERS, FleetPlan.MAX_STANDBYS);
        int nodes = FleetPlan.MAX_CLUSTERS * (FleetPlan.MAX_STANDBYS + 1);

        assertThat(largest.ports()).hasSize(2 * 3 + 3 + 3 + 3 * nodes);
        assertThat(largest.ports().keySet()).allMatch(port -> port >= 20_000 && port < 21_000);
    }

    @Test
    void witnessIsMemberWithoutServer() {
        FleetPlan plan = defaultPlan.withEveryTopology();

        assertThat(plan.clusters())
                .extracting(cluster -> cluster.nodes().size())
                .containsExactly(3, 2, 1);
        assertThat(plan.members())
                .filteredOn(node -> !plan.nodes().contains(node))
                .extracting(NodePlan::label)
                .containsExactly("billing/n3");
    }

    @Test
    void assignsUniqueClusterNames() {
        FleetPlan many = FleetPlan.of(20_000, 1, 12, 0);

        assertThat(new HashSet<>(many.clusters().stream().map(ClusterPlan::name).toList()))
                .hasSize(12);
    }

    @Test
    void assignsUniqueNameAndPortToEachFailoverService() {
        FleetPlan three = defaultPlan.withFailoverServices(3);

        assertThat(three.failovers())
                .extracting(ServiceInstance::name)
                .containsExactly("failover", "failover-2", "failover-3");
        assertThat(three.ports()).hasSize(defaultPlan.ports().size() + 2);
    }

    @Test
    void brokerPlanHasNoNodes() {
        FleetPlan broker = FleetPlan.broker(21_000);

        assertThat(broker.nodes()).isEmpty();
        assertThat(broker.kafkaPorts()).containsOnlyKeys(21_000, 21_005);
    }

    @Test
    void isSecuredByDefault() {
        FleetPlan networked = FleetPlan.of(21_000, 1, 1, 1, new HostAddresses("10.86.0"));

        assertThat(defaultPlan.secured()).isTrue();
        assertThat(defaultPlan.insecure().secured()).isFalse();
        // Loopback uses plain HTTP: only this host can reach it, and browsers treat it as a secure context.
        assertThat(ServiceKind.MONITOR.url(defaultPlan)).startsWith("http://127.0.0.1:");
        assertThat(ServiceKind.MONITOR.url(networked)).startsWith("https://10.86.0.");
        assertThat(ServiceKind.MONITOR.url(networked.insecure())).startsWith("http://10.86.0.");
    }

    @Test
    void rejectsFleetWithoutClusters() {
        assertThatThrownBy(() -> FleetPlan.of(21_000, 1, 0, 1)).hasMessageContaining("between 1 and 30");
    }

    @Test
    void rejectsTwoBrokers() {
        assertThatThrownBy(() -> FleetPlan.defaults(21_000, 2)).hasMessageContaining("1 or 3");
    }

    @Test
    void rejectsTooManyClusters() {
        assertThatThrownBy(() -> FleetPlan.of(21_000, 1, 31, 1)).hasMessageContaining("between 1 and 30");
    }
}
