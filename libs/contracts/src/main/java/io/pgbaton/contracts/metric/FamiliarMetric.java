package io.pgbaton.contracts.metric;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.Heartbeat;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/// A node gauge under the name that another tool uses for it, which is the constant's name in lower case. Metrics
/// that pgbaton cannot provide are omitted.
public enum FamiliarMetric {
    PATRONI_POSTGRES_RUNNING("1 if PostgreSQL is running", node -> flag(node.isRunning())),
    PATRONI_PRIMARY("1 if the node is the primary", node -> flag(node.isPrimary())),
    PATRONI_STANDBY_LEADER("always 0; the leader of a standby site counts as a replica", node -> 0),
    PATRONI_REPLICA("1 if the node is a standby", node -> flag(node.isStandby())),
    PATRONI_SYNC_STANDBY("1 if the node is a synchronous standby", node -> flag(node.confirmsCommits())),
    PATRONI_XLOG_LOCATION(
            "the primary's WAL write position in bytes; 0 on a standby",
            node -> node.isStandby() ? 0 : bytes(node.wal().map(Heartbeat.Wal::written))),
    PATRONI_XLOG_RECEIVED_LOCATION(
            "the standby's WAL receive position in bytes; 0 on the primary",
            node -> bytes(node.wal().map(Heartbeat.Wal::received))),
    PATRONI_XLOG_REPLAYED_LOCATION(
            "the standby's WAL replay position in bytes; 0 on the primary",
            node -> bytes(node.wal().map(Heartbeat.Wal::replayed))),
    PATRONI_XLOG_PAUSED(
            "1 if WAL replay on the standby is paused or blocked",
            node -> flag(node.replication()
                    .map(Heartbeat.Replication::replayBlockedBy)
                    .isPresent())),
    PATRONI_POSTGRES_STREAMING("1 if the standby is streaming", node -> flag(node.isStreaming())),
    PATRONI_POSTGRES_SERVER_VERSION(
            "PostgreSQL's server_version_num; 0 if unknown",
            node -> Optional.ofNullable(node.profile().software().postgres()).orElse(0)),
    PATRONI_POSTGRES_TIMELINE(
            "the server's timeline; 0 if unknown",
            node -> node.wal().map(wal -> wal.timeline().value()).orElse(0L)),
    PATRONI_CLUSTER_UNLOCKED(
            "1 if the cluster has no primary", node -> switch (node.view().phase()) {
                case Phase.Steady _, Phase.Stopping _, Phase.Promoting _ -> 0;
                case Phase.Unregistered _, Phase.Freezing _, Phase.Halted _ -> 1;
            }),
    PATRONI_DCS_LAST_SEEN(
            "the Unix time at which Kafka received the node's last heartbeat",
            node -> node.heard().toEpochMilli() / 1_000.0),
    PATRONI_IS_PAUSED(
            "1 if automatic failover is paused",
            node -> flag(node.view().policy().paused().isPresent())),
    PG_UP("1 if PostgreSQL is running", node -> flag(node.isRunning())),
    PG_REPLICATION_IS_REPLICA("1 if the server is a standby", node -> flag(node.isStandby())),
    PG_REPLICATION_LAG_SECONDS("the age of the last replayed commit in seconds; 0 on a primary", FamiliarMetric::lag),
    PG_REPLICATION_LAG(
            "the name of pg_replication_lag_seconds in older versions of postgres_exporter", FamiliarMetric::lag);

    /// The labels of every metric: the cluster name and the node name.
    public static final List<String> LABELS = List.of("scope", "name");

    private final String meaning;

    /// The functions are stateless.
    @SuppressWarnings("ImmutableEnumChecker")
    private final ToDoubleFunction<MeasuredNode> value;

    FamiliarMetric(String meaning, ToDoubleFunction<MeasuredNode> value) {
        this.meaning = meaning;
        this.value = value;
    }

    public static List<FamiliarMetric> of(Set<MetricDialect> dialects) {
        return Arrays.stream(values())
                .filter(metric -> dialects.contains(metric.dialect()))
                .toList();
    }

    private static double flag(boolean condition) {
        return condition ? 1 : 0;
    }

    private static double bytes(Optional<Lsn> position) {
        return position.map(Lsn::bytes).orElse(0L);
    }

    private static double lag(MeasuredNode node) {
        return node.replication().map(Heartbeat.Replication::lagMillis).orElse(0L) / 1_000.0;
    }

    public MetricDialect dialect() {
        return name().startsWith("PATRONI") ? MetricDialect.PATRONI : MetricDialect.POSTGRES_EXPORTER;
    }

    public String metricName() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String meaning() {
        return meaning;
    }

    public double of(MeasuredNode node) {
        return value.applyAsDouble(node);
    }
}
