package io.pgbaton.monitor.history;

import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.PartitionedTable;
import io.pgbaton.monitor.history.table.Partitions;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Creates each table's next partitions in advance and drops expired ones.
final class Retention {

    private static final Duration MIN_RETENTION = Duration.ofHours(2);
    /// A lower bound, so that one node with a tiny heartbeat interval cannot inflate the estimated sample rate.
    private static final long MIN_INTERVAL_MILLIS = 50;

    private final HistoryDatabase database;
    private final Partitions partitions;
    private final Map<PartitionedTable, Duration> keep;

    Retention(HistoryDatabase database, Partitions partitions, Map<PartitionedTable, Duration> keep) {
        this.database = database;
        this.partitions = partitions;
        this.keep = Map.copyOf(keep);
    }

    static Map<PartitionedTable, Duration> of(HistoryConfig config) {
        Map<PartitionedTable, Duration> keep = Map.of(
                PartitionedTable.SAMPLES, config.keepSamples(),
                PartitionedTable.MINUTES, config.keep(),
                PartitionedTable.HOURS, config.keepHours(),
                PartitionedTable.EVENTS, config.keepEvents(),
                PartitionedTable.SERVERS, config.keep());
        keep.forEach((table, duration) -> {
            if (duration.compareTo(MIN_RETENTION) < 0) {
                throw new IllegalArgumentException("invalid retention for repmgr." + table.relation() + ": " + duration
                        + " is below the minimum of 2h");
            }
        });
        return keep;
    }

    private static Instant databaseTime(Connection connection) throws SQLException {
        return Sql.of("SELECT now()").one(connection, row -> Sql.instant(row, "now"));
    }

    void createUpcoming(Instant now) throws SQLException {
        List<PartitionedTable.Partition> next = Stream.of(PartitionedTable.values())
                .map(table -> table.at(now))
                .flatMap(current -> Stream.of(current, current.next()))
                .toList();
        database.transact(connection -> {
            Partitions.create(connection, next);
            return next.size();
        });
        partitions.markCreated(next);
    }

    /// Drops the per-cluster index of the sample partitions if the fleet produces too many samples to maintain it.
    void adaptToSampleRate(List<ClusterSnapshot> fleet, Instant now) throws SQLException {
        double samplesPerSecond = fleet.stream()
                .flatMap(cluster -> cluster.state().nodes().all().stream())
                .filter(node -> node.isReporting(now) && node.serves(Role.STANDBY))
                .flatMap(node -> node.heartbeat().stream())
                .mapToDouble(heartbeat ->
                        1_000.0 / Math.max(MIN_INTERVAL_MILLIS, heartbeat.beat().intervalMillis()))
                .sum();
        if (!Partitions.areTooManyToIndex(samplesPerSecond)) {
            return;
        }
        PartitionedTable.Partition current = PartitionedTable.SAMPLES.at(now);
        // The previous hour still receives the backlog from Kafka.
        for (PartitionedTable.Partition hour : List.of(current.next(), current, current.previous())) {
            database.transact(connection -> {
                Partitions.dropIndex(connection, hour);
                return 0;
            });
        }
    }

    /// Drops expired partitions. It uses the earlier of the local time and the database's time, so that one clock
    /// that is far ahead cannot delete the history.
    void drop(Instant localTime) throws SQLException {
        Instant serverTime = database.transact(Retention::databaseTime);
        Instant now = serverTime.isBefore(localTime) ? serverTime : localTime;
        for (Map.Entry<PartitionedTable, Duration> entry : keep.entrySet()) {
            database.transact(connection -> {
                partitions.drop(connection, entry.getKey(), entry.getValue(), now);
                return 0;
            });
        }
        database.transact(connection -> {
            Partitions.dropLegacySamples(connection, keep.getOrDefault(PartitionedTable.MINUTES, MIN_RETENTION), now);
            return 0;
        });
    }
}
