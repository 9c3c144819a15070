package io.pgbaton.monitor.history;

import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterNow;
import io.pgbaton.monitor.history.keep.Partitions;
import io.pgbaton.monitor.history.keep.TimedTable;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Creates each table's next partitions in advance and drops expired ones.
final class Retention {

    private static final Duration SHORTEST = Duration.ofHours(2);
    /// A lower bound, so that one node with a tiny heartbeat interval cannot inflate the estimated sample rate.
    private static final long SHORTEST_INTERVAL_MILLIS = 50;

    private final HistoryDatabase database;
    private final Partitions partitions;
    private final Map<TimedTable, Duration> keep;

    Retention(HistoryDatabase database, Partitions partitions, Map<TimedTable, Duration> keep) {
        this.database = database;
        this.partitions = partitions;
        this.keep = Map.copyOf(keep);
    }

    static Map<TimedTable, Duration> of(HistoryConfig config) {
        Map<TimedTable, Duration> keep = Map.of(
                TimedTable.SAMPLES, config.keepSamples(),
                TimedTable.MINUTES, config.keep(),
                TimedTable.HOURS, config.keepHours(),
                TimedTable.EVENTS, config.keepEvents(),
                TimedTable.SERVERS, config.keep());
        keep.forEach((table, duration) -> {
            if (duration.compareTo(SHORTEST) < 0) {
                throw new IllegalArgumentException(
                        "invalid retention for repmgr." + table.relation() + ": " + duration + " is below the minimum of 2h");
            }
        });
        return keep;
    }

    private static Instant timeThere(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT now()")) {
            row.next();
            return row.getObject(1, OffsetDateTime.class).toInstant();
        }
    }

    void makeAhead(Instant now) throws SQLException {
        List<TimedTable.Slice> next = Stream.of(TimedTable.values())
                .map(table -> table.at(now))
                .flatMap(current -> Stream.of(current, current.next()))
                .toList();
        database.transact(connection -> {
            Partitions.make(connection, next);
            return next.size();
        });
        partitions.note(next);
    }

    /// Drops the per-cluster index of the sample partitions if the fleet produces too many samples to maintain it.
    void expect(List<ClusterNow> fleet, Instant now) throws SQLException {
        double aSecond = fleet.stream()
                .flatMap(cluster -> cluster.picture().nodes().all().stream())
                .filter(node -> node.isFresh(now) && node.serves(Role.STANDBY))
                .flatMap(node -> node.heartbeat().stream())
                .mapToDouble(said ->
                        1_000.0 / Math.max(SHORTEST_INTERVAL_MILLIS, said.beat().intervalMillis()))
                .sum();
        if (!Partitions.areTooManyToIndex(aSecond)) {
            return;
        }
        TimedTable.Slice current = TimedTable.SAMPLES.at(now);
        // The previous hour still receives the backlog from Kafka.
        for (TimedTable.Slice hour : List.of(current.next(), current, current.previous())) {
            database.transact(connection -> {
                Partitions.dropIndex(connection, hour);
                return 0;
            });
        }
    }

    /// Drops expired partitions. It uses the earlier of the local time and the database's time, so that one clock
    /// that is far ahead cannot delete the history.
    void drop(Instant own) throws SQLException {
        Instant there = database.transact(Retention::timeThere);
        Instant now = there.isBefore(own) ? there : own;
        for (Map.Entry<TimedTable, Duration> one : keep.entrySet()) {
            database.transact(connection -> {
                partitions.drop(connection, one.getKey(), one.getValue(), now);
                return 0;
            });
        }
        database.transact(connection -> {
            Partitions.dropFormer(connection, keep.getOrDefault(TimedTable.MINUTES, SHORTEST), now);
            return 0;
        });
    }
}
