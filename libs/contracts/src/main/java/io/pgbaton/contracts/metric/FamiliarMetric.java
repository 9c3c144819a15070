package io.pgbaton.contracts.metric;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.time.Instant;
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
    PATRONI_STANDBY_LEADER(
            "1 if the node leads a standby site or a standby cluster", node -> flag(node.isStandbyLeader())),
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
    PATRONI_VERSION("the version of Patroni whose metrics these are, as 40100 for 4.1.0", _ -> 40_100),
    PATRONI_PENDING_RESTART(
            "1 if a changed parameter requires a restart",
            node -> flag(node.vitals()
                    .filter(vitals -> !vitals.pendingRestart().isEmpty())
                    .isPresent())),
    PATRONI_POSTGRES_STATE(
            "4 cloning or rewinding, 5 running, 6 starting, 11 stopping, 12 stopped, 14 crashed, -1 hung",
            node -> switch (node.last().server().state()) {
                case REBUILDING -> 4;
                case RUNNING -> 5;
                case STARTING -> 6;
                case STOPPING -> 11;
                case STOPPED, NO_DATA -> 12;
                case CRASHED -> 14;
                case HUNG -> -1;
            }),
    PATRONI_POSTMASTER_START_TIME(
            "the Unix time at which PostgreSQL started; 0 if unknown",
            node -> node.vitals()
                    .map(ServerVitals::startedAt)
                    .map(Instant::getEpochSecond)
                    .orElse(0L)),
    PATRONI_QUORUM_STANDBY(
            "1 if the node is a synchronous standby and synchronous_selection is quorum",
            node -> flag(
                    node.confirmsCommits() && !node.view().policy().overrides().selectsByPriority())),
    PATRONI_XLOG_REPLAYED_TIMESTAMP(
            "the Unix time of the last heartbeat minus the replay lag; 0 on the primary",
            node -> node.isStandby() ? node.heard().toEpochMilli() / 1_000.0 - lag(node) : 0),
    PATRONI_POSTGRES_IN_ARCHIVE_RECOVERY(
            "1 if the standby is not streaming, so that only restore_command can supply WAL",
            node -> flag(node.isStandby() && !node.isStreaming())),
    PATRONI_FAILOVER_PRIORITY(
            "the node's priority", node -> node.profile().election().priority()),
    PATRONI_FAILSAFE_MODE_ENABLED("always 1, because standbys can renew the lease during a Kafka outage", _ -> 1),
    PATRONI_FAILSAFE_MODE_IS_ACTIVE("1 if the primary is running without Kafka", node -> flag(node.runsWithoutKafka())),
    PATRONI_FAILSAFE_MEMBER(
            "1 if the node is the primary or grants its lease",
            node -> flag(node.view()
                    .member(node.last().node())
                    .filter(ClusterView.Member::electable)
                    .isPresent())),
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
        if (node.isRunning() && !node.isStandby()) {
            return 0;
        }
        return node.replication()
                .map(Heartbeat.Replication::lagMillis)
                .map(millis -> millis / 1_000.0)
                .orElse(Double.NaN);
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

    /// Returns NaN if the value is unknown. No sample is exported then.
    public double of(MeasuredNode node) {
        return value.applyAsDouble(node);
    }
}
