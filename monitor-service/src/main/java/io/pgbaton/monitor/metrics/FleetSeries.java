package io.pgbaton.monitor.metrics;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.metric.FamiliarMetric;
import io.pgbaton.contracts.metric.MeasuredNode;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.contracts.vitals.Binaries;
import io.pgbaton.monitor.diagnose.CurrentObstacle;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.MonitoredNode;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/// Builds the metric series for one scrape. Unknown values produce no series.
final class FleetSeries {

    /// Long enough that a brief Kafka outage is not mistaken for a host failure.
    private static final long NODE_GONE_MILLIS = 30_000;

    /// The notifier allows a reboot the same time.
    private static final long REBOOT_MILLIS = 600_000;

    private final Detail detail;
    private final Map<ClusterId, Long> failoverCounts;
    private final GaugeMetricFamily writers = new GaugeMetricFamily(
            "pgbaton_cluster_writers",
            "Nodes in the cluster that report accepting writes; must never exceed 1",
            List.of("cluster"));
    private final GaugeMetricFamily rebooting = new GaugeMetricFamily(
            "pgbaton_cluster_rebooting",
            "1 if nodes are silent, and all of them were shut down cleanly in the last ten minutes",
            List.of("cluster"));

    private final GaugeMetricFamily obstacles = new GaugeMetricFamily(
            "pgbaton_cluster_obstacle",
            "1 for the reason code of the cluster's current obstacle, which prevents a failover or has left it without a primary",
            List.of("cluster", "reason"));
    private final CounterMetricFamily failovers = new CounterMetricFamily(
            "pgbaton_failovers", "Failovers of the cluster since the monitor started", List.of("cluster"));
    private final GaugeMetricFamily labels = new GaugeMetricFamily(
            "pgbaton_cluster_label",
            "A cluster label; join it with * on(cluster) group_left()",
            List.of("cluster", "label", "value"));
    private final GaugeMetricFamily lag = new GaugeMetricFamily(
            "pgbaton_node_lag_bytes",
            "Bytes of the primary's WAL that the standby has not replayed",
            List.of("cluster", "node"));
    private final GaugeMetricFamily age = new GaugeMetricFamily(
            "pgbaton_heartbeat_age_seconds", "Time since the node's last heartbeat", List.of("cluster", "node"));
    private final GaugeMetricFamily pendingRestart = new GaugeMetricFamily(
            "pgbaton_node_pending_restart",
            "Changed parameters of the node that take effect only after a restart",
            List.of("cluster", "node"));
    private final GaugeMetricFamily version = new GaugeMetricFamily(
            "pgbaton_node_postgres_version",
            "The version of the running server as server_version_num, such as 170002 for 17.2",
            List.of("cluster", "node"));
    private final GaugeMetricFamily outdated = new GaugeMetricFamily(
            "pgbaton_node_outdated",
            "1 if programs or libraries of the running server were replaced, so that it needs a restart",
            List.of("cluster", "node"));
    private final Map<FamiliarMetric, GaugeMetricFamily> compatibleFamilies = new LinkedHashMap<>();

    /// Selects per-cluster series, per-node series, and the tools whose metric names are also exported.
    record Detail(boolean clusters, boolean nodes, Set<MetricDialect> dialects) {}

    /// `failoverCounts` omits clusters without failovers.
    FleetSeries(Detail detail, Map<ClusterId, Long> failoverCounts) {
        this.detail = detail;
        this.failoverCounts = failoverCounts;
        FamiliarMetric.of(detail.dialects())
                .forEach(metric -> compatibleFamilies.put(
                        metric, new GaugeMetricFamily(metric.metricName(), metric.meaning(), FamiliarMetric.LABELS)));
    }

    List<MetricFamilySamples> of(List<ClusterSnapshot> fleet) {
        Totals totals = new Totals();
        for (ClusterSnapshot cluster : fleet) {
            totals.clusters++;
            totals.nodes += cluster.nodes().size();
            if (detail.clusters() && !cluster.view().wasRemoved()) {
                addSeries(cluster);
            }
            if (cluster.isStale()) {
                totals.stale++;
            } else {
                addState(cluster, totals);
            }
        }
        List<MetricFamilySamples> all = new ArrayList<>(totals.families());
        if (detail.clusters()) {
            all.addAll(List.of(writers, rebooting, obstacles, failovers, labels));
        }
        if (detail.nodes()) {
            all.addAll(List.of(lag, age, pendingRestart, version, outdated));
            all.addAll(compatibleFamilies.values());
        }
        return all;
    }

    private void addState(ClusterSnapshot cluster, Totals totals) {
        int writerCount = cluster.writers().size();
        // Neither a removed cluster nor a running primary with a silent agent is a missing primary.
        boolean agentSilent = cluster.view()
                .primary()
                .filter(primary -> !cluster.isReporting(primary) && cluster.hasStreamingStandby(primary))
                .isPresent();
        if (writerCount > 0 || !(cluster.view().wasRemoved() || agentSilent)) {
            totals.withoutPrimary += writerCount == 0 ? 1 : 0;
            if (detail.clusters()) {
                writers.addMetric(List.of(cluster.state().cluster().name()), writerCount);
            }
        }
        if (detail.clusters() && !cluster.view().wasRemoved()) {
            rebooting.addMetric(List.of(cluster.state().cluster().name()), isRebooting(cluster) ? 1 : 0);
        }

        for (NodeId node : cluster.nodes()) {
            OptionalLong lagBytes = cluster.lagBytes(node);
            totals.pendingRestart += cluster.vitals(node)
                            .filter(vitals -> !vitals.pendingRestart().isEmpty())
                            .isPresent()
                    ? 1
                    : 0;
            totals.outdated +=
                    cluster.binaries(node).filter(Binaries::needRestart).isPresent() ? 1 : 0;
            totals.silent += cluster.isReporting(node) ? 0 : 1;
            totals.maxLagBytes = Math.max(totals.maxLagBytes, lagBytes.orElse(0));
            if (detail.nodes()) {
                addSeries(cluster, cluster.node(node), lagBytes);
            }
        }
    }

    private static boolean isRebooting(ClusterSnapshot cluster) {
        List<MonitoredNode> silent = cluster.nodes().stream()
                .filter(node -> !cluster.isReporting(node))
                .map(cluster::node)
                .toList();
        return !silent.isEmpty()
                && silent.stream()
                        .allMatch(node -> node.isStopping() && node.ageMillis(cluster.asOf()) < REBOOT_MILLIS);
    }

    private void addSeries(ClusterSnapshot cluster) {
        ClusterId id = cluster.state().cluster();

        failovers.addMetric(List.of(id.name()), failoverCounts.getOrDefault(id, 0L));
        new CurrentObstacle(cluster, FailoverParameters.DEFAULTS)
                .find()
                .ifPresent(obstacle ->
                        obstacles.addMetric(List.of(id.name(), obstacle.reason().name()), 1));
        cluster.view().labels().forEach((label, value) -> labels.addMetric(List.of(id.name(), label, value), 1));
    }

    private void addSeries(ClusterSnapshot cluster, MonitoredNode node, OptionalLong lagBytes) {
        List<String> labelValues =
                List.of(cluster.state().cluster().name(), node.node().toString());
        lagBytes.ifPresent(bytes -> lag.addMetric(labelValues, (double) bytes));
        cluster.vitals(node.node())
                .ifPresent(vitals -> pendingRestart.addMetric(
                        labelValues, vitals.pendingRestart().size()));
        cluster.runningVersion(node.node()).ifPresent(number -> version.addMetric(labelValues, number));
        cluster.binaries(node.node()).ifPresent(files -> outdated.addMetric(labelValues, files.needRestart() ? 1 : 0));
        long millis = node.ageMillis(cluster.asOf());
        if (millis >= 0) {
            age.addMetric(labelValues, millis / 1_000.0);
        }
        if (!compatibleFamilies.isEmpty()) {
            addCompatibleSeries(cluster, node, millis);
        }
    }

    /// Exports only the last-seen time for an unreachable node, because the other tools have no series for a host
    /// that is down.
    private void addCompatibleSeries(ClusterSnapshot cluster, MonitoredNode node, long ageMillis) {
        node.heartbeat()
                .ifPresent(last -> cluster.profile(node.node()).ifPresent(profile -> {
                    // The monitor knows the state of a node only as of its last heartbeat.
                    Instant heard = cluster.asOf().minusMillis(ageMillis);
                    MeasuredNode measured =
                            new MeasuredNode(profile, last, cluster.view(), heard, node.description(), heard);
                    List<String> labelValues = List.of(last.cluster().name(), profile.name());
                    boolean isPresent = ageMillis < NODE_GONE_MILLIS;
                    compatibleFamilies.forEach((metric, family) -> {
                        double value = metric.of(measured);
                        if (!Double.isNaN(value) && (isPresent || metric == FamiliarMetric.PATRONI_DCS_LAST_SEEN)) {
                            family.addMetric(labelValues, value);
                        }
                    });
                }));
    }

    /// The fleet-wide totals, which are always exported.
    private static final class Totals {

        private long clusters;
        private long stale;
        private long withoutPrimary;
        private long nodes;
        private long silent;
        private long pendingRestart;
        private long outdated;
        private long maxLagBytes;

        private double ifKnown(long total) {
            return stale > 0 && stale == clusters ? Double.NaN : (double) total;
        }

        private List<MetricFamilySamples> families() {
            return List.of(
                    new GaugeMetricFamily("pgbaton_fleet_clusters", "Clusters known to the monitor", clusters),
                    new GaugeMetricFamily(
                            "pgbaton_fleet_clusters_without_primary",
                            "Clusters in which no node reports accepting writes",
                            ifKnown(withoutPrimary)),
                    new GaugeMetricFamily("pgbaton_fleet_nodes", "Nodes known to the monitor", nodes),
                    new GaugeMetricFamily(
                            "pgbaton_fleet_nodes_silent", "Nodes that are not sending heartbeats", ifKnown(silent)),
                    new GaugeMetricFamily(
                            "pgbaton_fleet_nodes_pending_restart",
                            "Nodes with a changed parameter that takes effect only after a restart",
                            ifKnown(pendingRestart)),
                    new GaugeMetricFamily(
                            "pgbaton_fleet_nodes_outdated",
                            "Running servers whose programs or libraries were replaced",
                            ifKnown(outdated)),
                    new GaugeMetricFamily(
                            "pgbaton_fleet_lag_max_bytes",
                            "Highest replication lag of any standby",
                            ifKnown(maxLagBytes)));
        }
    }
}
