package io.pgbaton.agent.http;

import io.pgbaton.agent.kafka.AgentBus;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.metric.FamiliarMetric;
import io.pgbaton.contracts.metric.MeasuredNode;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.kafka.RefusedRecords;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
    static String of(NodePage page, AgentBus.Numbers bus, Set<MetricDialect> dialects) {
        Heartbeat heartbeat = page.heartbeat();
        Metrics metrics = new Metrics(heartbeat);
        metrics.labels(labelsOf(page));
        metrics.server(page);
        metrics.standing(heartbeat.standing());
        metrics.lease(page.lease());
        metrics.slots(page.slots());
        metrics.bus(bus);
        Runtime runtime = Runtime.getRuntime();
        metrics.gauge("heap_used_bytes", "Heap memory used by the agent", runtime.totalMemory() - runtime.freeMemory());
        metrics.familiar(page, dialects);
        return metrics.text.toString();
    }

    /// Returns the node's labels, merged with the cluster's labels once a view is known.
    private static Map<String, String> labelsOf(NodePage page) {
        Map<String, String> own = page.described().profile().labels();
        return page.view() == null
                ? own
                : Labels.merged(List.of(own, page.view().labels()));
    }

    /// Counts only cluster members, because backups and subscribers also use WAL senders.
    private static long standbys(@Nullable ClusterView view, List<String> attached) {
        return view == null
                ? 0
                : view.members().stream()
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

    private void server(NodePage page) {
        Heartbeat heartbeat = page.heartbeat();
        Heartbeat.Server server = heartbeat.server();
        gauge("up", "1 if PostgreSQL is running", server.state() == ServerState.RUNNING ? 1 : 0);
        gauge("primary", "1 if PostgreSQL accepts writes", heartbeat.servesAs(Role.PRIMARY) ? 1 : 0);
        if (server.wal() != null) {
            gauge("timeline", "Current timeline of the server", server.wal().timeline().value());
        }
        Heartbeat.Replication replication = server.replication();
        if (replication != null) {
            gauge(
                    "attached_standbys",
                    "Standbys of this cluster that stream from this node",
                    standbys(page.view(), replication.attached()));
            if (replication.lagBytes() != null) {
                gauge("lag_bytes", "WAL not yet replayed", replication.lagBytes());
            }
            if (replication.lagMillis() != null) {
                seconds("lag_seconds", "Age of the last replayed commit", replication.lagMillis());
            }
        }
    }

    private void standing(Heartbeat.Standing standing) {
        gauge("term", "Current term of this node", standing.term().value());
        gauge("promised_term", "Highest term promised", standing.promised().value());
        gauge("fenced_term", "Highest term fenced", standing.fenced().value());
        gauge("view_version", "Version of the adopted view", standing.view());
    }

    private void slots(Map<String, Long> slots) {
        gauge("replication_slots", "Physical replication slots on this server", slots.size());
        long most = slots.values().stream().mapToLong(Long::longValue).max().orElse(0);
        gauge("slot_retained_max_bytes", "Largest amount of WAL retained by one replication slot", most);
    }

    private void lease(LeasePage lease) {
        gauge("lease_held", "1 if this node holds a lease and may accept writes", lease.held() ? 1 : 0);
        seconds("lease_bus_seconds", "Time left on the Kafka route of the lease", lease.busMillis());
        seconds("lease_peer_seconds", "Time left on the peer route of the lease", lease.peerMillis());
    }

    private void bus(AgentBus.Numbers bus) {
        seconds("bus_ack_age_seconds", "Age of the last acknowledged heartbeat", bus.ackAgeMillis());
        counter("heartbeats_acknowledged_total", "Heartbeats acknowledged by Kafka", bus.acknowledged());
        counter("heartbeats_failed_total", "Heartbeats that Kafka did not acknowledge in time", bus.failed());
        gauge("events_waiting", "Events queued for Kafka", bus.eventsWaiting());
        counter("events_dropped_total", "Events dropped because the queue was full", bus.eventsDropped());
        counter("decisions_unreadable_total", "Malformed or unknown decision records skipped", bus.malformed());
        refused(bus.refused());
    }

    /// Uses the same metric name as the services.
    private void refused(Map<RefusedRecords.Kind, Long> refused) {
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
    private void familiar(NodePage page, Set<MetricDialect> dialects) {
        Heartbeat heartbeat = page.heartbeat();
        MeasuredNode node = new MeasuredNode(
                page.described().profile(),
                heartbeat,
                page.view() == null ? ClusterView.empty(heartbeat.cluster()) : page.view(),
                Instant.now().minusMillis(page.busAckAgeMillis()));
        for (FamiliarMetric metric : FamiliarMetric.of(dialects)) {
            text.append(String.format(
                    Locale.ROOT,
                    "# HELP %1$s %2$s%n# TYPE %1$s gauge%n%1$s{scope=\"%3$s\",name=\"%4$s\"} %5$s%n",
                    metric.metricName(),
                    metric.meaning(),
                    heartbeat.cluster(),
                    quoted(node.profile().name()),
                    metric.of(node)));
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
