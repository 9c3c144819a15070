package io.pgbaton.agent.http;

import io.pgbaton.agent.kafka.AgentKafka;
import io.pgbaton.contracts.BuildVersion;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.metric.FamiliarMetric;
import io.pgbaton.contracts.metric.MeasuredNode;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.kafka.SignatureViolations;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Renders the agent's metrics in the Prometheus text format. The agent has too few metrics to justify the memory
/// of a registry.
final class Metrics {

    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final StringBuilder text = new StringBuilder();
    private final String labels;

    private Metrics(Heartbeat heartbeat) {
        this.labels = "{cluster=\"" + heartbeat.cluster() + "\",node=\"" + heartbeat.node() + "\"}";
    }

    /// Renders all metrics. `dialects` selects the tools whose metric names are also exported.
    static String of(AgentNodeStatus status, AgentKafka.Statistics kafka, Set<MetricDialect> dialects) {
        Heartbeat heartbeat = status.heartbeat();
        Metrics metrics = new Metrics(heartbeat);
        metrics.labels(labelsOf(status));
        metrics.version();
        metrics.server(status);
        metrics.terms(heartbeat.standing());
        metrics.lease(status.lease());
        // The agent cannot list the slots of a server that it cannot query.
        if (heartbeat.server().replication() != null) {
            metrics.slots(status.slots());
        }
        metrics.kafka(kafka);
        Runtime runtime = Runtime.getRuntime();
        metrics.gauge("heap_used_bytes", "Heap memory used by the agent", runtime.totalMemory() - runtime.freeMemory());
        metrics.compatibilityMetrics(status, dialects);
        return metrics.text.toString();
    }

    /// Returns the node's labels, merged with the cluster's labels once a view is known.
    private static Map<String, String> labelsOf(AgentNodeStatus status) {
        Map<String, String> nodeLabels = status.described().profile().labels();
        return status.view() == null
                ? nodeLabels
                : Labels.merged(List.of(nodeLabels, status.view().labels()));
    }

    /// Counts only cluster members, because backups and subscribers also use WAL senders.
    private static long standbys(ClusterView view, List<String> attached) {
        return view.members().stream()
                .filter(member -> attached.contains(member.profile().name() + ":streaming"))
                .count();
    }

    /// Exports one series per label, to be joined on `cluster`. Adding the labels to every series would create new
    /// series whenever a label changes.
    private void labels(Map<String, String> sorted) {
        if (!sorted.isEmpty()) {
            text.append("""
                    # HELP pgbaton_agent_label A cluster label, for joining on cluster
                    # TYPE pgbaton_agent_label gauge
                    """);
            sorted.forEach((name, value) -> text.append("pgbaton_agent_label")
                    .append(labels, 0, labels.length() - 1)
                    .append(",label=\"" + name + "\",value=\"" + value + "\"} 1\n"));
        }
    }

    private void version() {
        text.append("""
                # HELP pgbaton_build_info Always 1, with the version and commit as a label
                # TYPE pgbaton_build_info gauge
                pgbaton_build_info""").append(labels, 0, labels.length() - 1).append(",version=\"" + BuildVersion.text() + "\"} 1\n");
    }

    private void server(AgentNodeStatus status) {
        Heartbeat heartbeat = status.heartbeat();
        Heartbeat.Server server = heartbeat.server();
        gauge("up", "1 if PostgreSQL is running", server.state() == ServerState.RUNNING ? 1 : 0);
        gauge("primary", "1 if PostgreSQL accepts writes", heartbeat.servesAs(Role.PRIMARY) ? 1 : 0);
        if (server.wal() != null) {
            gauge(
                    "timeline",
                    "Current timeline of the server",
                    server.wal().timeline().value());
        }
        Heartbeat.Replication replication = server.replication();
        if (replication != null) {
            if (status.view() != null) {
                gauge(
                        "attached_standbys",
                        "Standbys of this cluster that stream from this node",
                        standbys(status.view(), replication.attached()));
            }
            if (replication.lagBytes() != null) {
                gauge(
                        "lag_bytes",
                        "Bytes of the primary's WAL that the standby has not replayed; absent if unknown",
                        replication.lagBytes());
            }
            if (replication.lagMillis() != null) {
                seconds("lag_seconds", "Age of the last replayed commit; absent if unknown", replication.lagMillis());
            }
        }
    }

    private void terms(Heartbeat.Standing terms) {
        gauge("term", "Current term of this node", terms.term().value());
        gauge("promised_term", "Highest term promised", terms.promised().value());
        gauge("fenced_term", "Highest term fenced", terms.fenced().value());
        gauge("view_version", "Version of the adopted view", terms.view());
    }

    private void slots(Map<String, Long> slots) {
        gauge("replication_slots", "Physical replication slots on this server", slots.size());
        long max = slots.values().stream().mapToLong(Long::longValue).max().orElse(0);
        gauge("slot_retained_max_bytes", "Largest amount of WAL retained by one replication slot", max);
        gauge("slot_retained_bytes_max", "Deprecated name of pgbaton_agent_slot_retained_max_bytes", max);
    }

    private void lease(AgentLeaseStatus lease) {
        gauge("lease_held", "1 if this node holds a lease and may accept writes", lease.held() ? 1 : 0);
        seconds("lease_bus_seconds", "Time left on the Kafka route of the lease", lease.busMillis());
        seconds("lease_peer_seconds", "Time left on the peer route of the lease", lease.peerMillis());
        if (lease.smallestMarginMillis() != null) {
            seconds(
                    "lease_smallest_margin_seconds",
                    "Least time left on the lease at a renewal in the last hour",
                    lease.smallestMarginMillis());
        }
    }

    private void kafka(AgentKafka.Statistics kafka) {
        seconds("bus_ack_age_seconds", "Age of the last acknowledged heartbeat", kafka.ackAgeMillis());
        counter("heartbeats_acknowledged_total", "Heartbeats acknowledged by Kafka", kafka.acknowledged());
        counter("heartbeats_failed_total", "Heartbeats that Kafka did not acknowledge in time", kafka.failed());
        gauge("events_waiting", "Events queued for Kafka", kafka.eventsWaiting());
        counter("events_dropped_total", "Events dropped because the queue was full", kafka.eventsDropped());
        counter("decisions_unreadable_total", "Malformed or unknown decision records skipped", kafka.malformed());
        refused(kafka.refused());
    }

    /// Uses the same metric name as the services.
    private void refused(Map<SignatureViolations.Kind, Long> refused) {
        String name = "pgbaton_signatures_refused_total";
        text.append(String.format(
                Locale.ROOT,
                "# HELP %1$s Records dropped because they had no signature from an authorized sender%n# TYPE %1$s counter%n",
                name));
        refused.forEach((kind, count) -> text.append(String.format(
                Locale.ROOT,
                "%s%s,topic=\"%s\",reason=\"%s\"} %d%n",
                name,
                labels.substring(0, labels.length() - 1),
                kind.topic(),
                kind.reason().word(),
                count)));
    }

    /// Exports metrics under other tools' names, for existing dashboards.
    private void compatibilityMetrics(AgentNodeStatus status, Set<MetricDialect> dialects) {
        Heartbeat heartbeat = status.heartbeat();
        MeasuredNode node = new MeasuredNode(
                status.described().profile(),
                heartbeat,
                status.view() == null ? ClusterView.empty(heartbeat.cluster()) : status.view(),
                Instant.now().minusMillis(status.busAckAgeMillis()),
                status.described(),
                Instant.now());
        for (FamiliarMetric metric : FamiliarMetric.of(dialects)) {
            double value = metric.of(node);
            if (Double.isNaN(value)) {
                continue;
            }
            text.append(String.format(
                    Locale.ROOT,
                    "# HELP %1$s %2$s%n# TYPE %1$s gauge%n%1$s{scope=\"%3$s\",name=\"%4$s\"} %5$s%n",
                    metric.metricName(),
                    metric.meaning(),
                    heartbeat.cluster(),
                    quoted(node.profile().name()),
                    value));
        }
    }

    /// Escapes a label value. A node name can contain any character that PostgreSQL accepts.
    private static String quoted(String name) {
        return name.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    private void gauge(String name, String help, long value) {
        line(name, help, "gauge", Long.toString(value));
    }

    private void seconds(String name, String help, long millis) {
        line(name, help, "gauge", Double.toString(millis / 1000.0));
    }

    private void counter(String name, String help, long value) {
        line(name, help, "counter", Long.toString(value));
    }

    private void line(String name, String help, String type, String value) {
        text.append(String.format(
                Locale.ROOT,
                "# HELP pgbaton_agent_%1$s %2$s%n# TYPE pgbaton_agent_%1$s %3$s%npgbaton_agent_%1$s%4$s %5$s%n",
                name,
                help,
                type,
                labels,
                value));
    }
}
