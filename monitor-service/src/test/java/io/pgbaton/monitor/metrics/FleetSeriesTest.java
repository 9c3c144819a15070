package io.pgbaton.monitor.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.ControlPlaneState;
import io.pgbaton.monitor.fleet.FindingThresholds;
import io.pgbaton.monitor.fleet.FleetPicture;
import io.prometheus.client.Collector.MetricFamilySamples;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FleetSeriesTest {

    private static final Instant RECEIVED_AT = Instant.parse("2026-11-23T12:00:00Z");
    private static final FleetSeries.Detail ALL =
            new FleetSeries.Detail(true, true, EnumSet.allOf(MetricDialect.class));

    private static List<ClusterSnapshot> fleet(int clusters) {
        FleetPicture picture = new FleetPicture(FindingThresholds.DEFAULTS);
        for (int number = 1; number <= clusters; number++) {
            String name = "orders-" + number;
            picture.apply(Views.labelled(Views.steady(name, 1, 2), Map.of("team", "payments")));
            picture.apply(Node.of(name, 1).described(), RECEIVED_AT);
            picture.apply(Node.of(name, 1).primary(1, 9_000), RECEIVED_AT);
            picture.apply(Node.of(name, 2).standby(1, 1, 8_000, 7_000), RECEIVED_AT);
        }
        return picture.at(RECEIVED_AT.plusSeconds(1));
    }

    private static Map<String, Double> series(FleetSeries.Detail detail, List<ClusterSnapshot> fleet) {
        return new FleetSeries(detail, Map.of(new ClusterId("orders-1"), 2L))
                .of(fleet).stream()
                        .flatMap(family -> family.samples.stream())
                        .collect(Collectors.toMap(FleetSeriesTest::seriesKey, sample -> sample.value));
    }

    private static String seriesKey(MetricFamilySamples.Sample sample) {
        return sample.name + String.join(",", sample.labelValues);
    }

    @Test
    void exportsClusterAndNodeSeries() {
        assertThat(series(ALL, fleet(1)))
                .containsEntry("pgbaton_fleet_clusters", 1.0)
                .containsEntry("pgbaton_fleet_clusters_without_primary", 0.0)
                .containsEntry("pgbaton_fleet_lag_max_bytes", 2_000.0)
                .containsEntry("pgbaton_cluster_writersorders-1", 1.0)
                .containsEntry("pgbaton_failovers_totalorders-1", 2.0)
                .containsEntry("pgbaton_cluster_labelorders-1,team,payments", 1.0)
                .containsEntry("pgbaton_node_lag_bytesorders-1,2", 2_000.0)
                .doesNotContainKey("pgbaton_node_lag_bytesorders-1,1")
                .containsEntry("pgbaton_heartbeat_age_secondsorders-1,1", 1.0);
    }

    @ParameterizedTest
    @CsvSource({"true, 1, 0", "true, 60, 1", "true, 601, 0", "false, 60, 0"})
    void cleanShutdownCountsAsRebootForTenMinutes(boolean clean, int seconds, double expected) {
        FleetPicture picture = new FleetPicture(FindingThresholds.DEFAULTS);
        Node standby = Node.of("orders", 2);
        Instant now = RECEIVED_AT.plusSeconds(seconds);
        picture.apply(Views.steady("orders", 1, 2));
        picture.apply(
                new NodeDescribed(
                        standby.cluster(),
                        standby.id(),
                        standby.boot(),
                        standby.profile(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        new AgentReport(500, clean, false, false, false, List.of(), 0)),
                RECEIVED_AT);
        picture.apply(standby.standby(1, 1, 10, 10), RECEIVED_AT);
        picture.apply(Node.of("orders", 1).primary(1, 10), now);

        assertThat(series(ALL, picture.at(now)).get("pgbaton_cluster_rebootingorders"))
                .isEqualTo(expected);
    }

    @Test
    void removedClusterRaisesNoAlertAndThenHasNoSeries() {
        FleetPicture picture = new FleetPicture(FindingThresholds.DEFAULTS);
        picture.apply(Views.removed(Views.steady("orders", 1, 2)));
        picture.apply(Node.of("orders", 2).standby(1, 1, 10, 10), RECEIVED_AT);

        assertThat(series(ALL, picture.at(RECEIVED_AT)))
                .containsEntry("pgbaton_fleet_clusters", 1.0)
                .containsEntry("pgbaton_fleet_clusters_without_primary", 0.0)
                .doesNotContainKey("pgbaton_cluster_writersorders");
        assertThat(series(ALL, picture.at(RECEIVED_AT.plusSeconds(60))))
                .containsEntry("pgbaton_fleet_clusters", 0.0)
                .allSatisfy((name, _) -> assertThat(name).startsWith("pgbaton_fleet_"));
    }

    @Test
    void dropsSeriesOfUnregisteredUnreachableNode() {
        FleetPicture picture = new FleetPicture(FindingThresholds.DEFAULTS);
        picture.apply(Node.of("orders", 1).primary(1, 9_000), RECEIVED_AT.plusSeconds(60));
        picture.apply(Node.of("orders", 2).standby(1, 1, 9_000, 9_000), RECEIVED_AT.plusSeconds(60));
        picture.apply(Node.of("orders", 3).standby(1, 1, 10, 10), RECEIVED_AT);

        picture.apply(Views.steady("orders", 1, 3));
        assertThat(series(ALL, picture.at(RECEIVED_AT.plusSeconds(60))))
                .containsEntry("pgbaton_fleet_nodes_silent", 1.0)
                .containsEntry("pgbaton_heartbeat_age_secondsorders,3", 60.0);

        picture.apply(Views.steady("orders", 1, 2));
        assertThat(series(ALL, picture.at(RECEIVED_AT.plusSeconds(60))))
                .containsEntry("pgbaton_fleet_nodes", 2.0)
                .containsEntry("pgbaton_fleet_nodes_silent", 0.0)
                .containsEntry("pgbaton_fleet_lag_max_bytes", 0.0)
                .doesNotContainKeys("pgbaton_heartbeat_age_secondsorders,3", "pgbaton_node_lag_bytesorders,3");
    }

    @Test
    void exportsCompatibleMetricNames() {
        assertThat(series(ALL, fleet(1)))
                .containsEntry("patroni_primaryorders-1,n1", 1.0)
                .containsEntry("patroni_replicaorders-1,n1", 0.0)
                .containsEntry("patroni_replicaorders-1,n2", 1.0)
                .containsEntry("patroni_xlog_locationorders-1,n1", 9_000.0)
                .containsEntry("patroni_xlog_replayed_locationorders-1,n2", 7_000.0)
                .containsEntry("patroni_cluster_unlockedorders-1,n2", 0.0)
                .containsEntry("patroni_dcs_last_seenorders-1,n2", (double) RECEIVED_AT.getEpochSecond())
                .containsEntry("pg_replication_is_replicaorders-1,n2", 1.0)
                .containsEntry("pg_replication_lag_secondsorders-1,n2", 0.012);
    }

    @Test
    void omitsCompatibleStatusOfUnreachableNode() {
        FleetPicture picture = new FleetPicture(FindingThresholds.DEFAULTS);
        picture.apply(Views.steady("orders", 1, 2));
        picture.apply(Node.of("orders", 1).primary(1, 9_000), RECEIVED_AT);

        assertThat(series(ALL, picture.at(RECEIVED_AT.plusSeconds(60))))
                .doesNotContainKeys("pg_uporders,n1", "patroni_primaryorders,n1", "patroni_postgres_runningorders,n1")
                .containsEntry("patroni_dcs_last_seenorders,n1", (double) RECEIVED_AT.getEpochSecond());
    }

    @Test
    void omitsCompatibleLagOfStoppedStandby() {
        FleetPicture picture = new FleetPicture(FindingThresholds.DEFAULTS);
        picture.apply(Views.steady("orders", 1, 2));
        picture.apply(Node.of("orders", 1).primary(1, 9_000), RECEIVED_AT);
        picture.apply(Node.of("orders", 2).withState(1, ServerState.STOPPED), RECEIVED_AT);

        assertThat(series(ALL, picture.at(RECEIVED_AT)))
                .containsEntry("pg_replication_lag_secondsorders,n1", 0.0)
                .containsEntry("pg_uporders,n2", 0.0)
                .doesNotContainKey("pg_replication_lag_secondsorders,n2");
    }

    @Test
    void seriesCountIsConstantWithoutClusterAndNodeDetail() {
        FleetSeries.Detail totals = new FleetSeries.Detail(false, false, Set.of(MetricDialect.PATRONI));

        assertThat(series(totals, fleet(50)).keySet())
                .isEqualTo(series(totals, fleet(0)).keySet())
                .hasSize(7);
        assertThat(series(new FleetSeries.Detail(true, false, Set.of()), fleet(50)))
                .hasSize(7 + 4 * 50);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 600})
    void clusterIsNeitherDownNorHealthyWithoutKafka(int seconds) {
        FleetPicture picture =
                new FleetPicture(FindingThresholds.DEFAULTS, () -> new ControlPlaneState(RECEIVED_AT, false));
        picture.apply(Views.steady("orders", 1, 2));
        picture.apply(Node.of("orders", 1).primary(1, 9_000), RECEIVED_AT);
        List<ClusterSnapshot> fleet = picture.at(RECEIVED_AT.plusSeconds(seconds));

        assertThat(series(ALL, fleet))
                .containsEntry("pgbaton_fleet_clusters_without_primary", Double.NaN)
                .doesNotContainKeys("pgbaton_cluster_writersorders", "pgbaton_heartbeat_age_secondsorders,1");
        ClusterStatus status = StatusReport.of(fleet.getFirst());
        assertThat(status.nodes()).extracting(NodeStatus::status).containsOnly(NodeStatus.UNKNOWN);
        assertThat(status.health()).isEqualTo(ClusterStatus.Health.DEGRADED);
        assertThat(status.standing().issues()).singleElement().asString().startsWith("The state is unknown");
    }
}
