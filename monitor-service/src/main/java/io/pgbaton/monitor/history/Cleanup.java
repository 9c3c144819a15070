package io.pgbaton.monitor.history;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.fleet.HistoryCleanup;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.monitor.history.keep.Partitions;
import io.pgbaton.monitor.history.table.EventTable;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.SampleTable;
import io.pgbaton.monitor.history.table.UnsentEvents;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// Implements repmgr's `cluster cleanup`. It deletes one cluster's samples in bounded batches for a limited time,
/// and emits an event that names the requester.
final class Cleanup {

    private static final int ROWS_AT_ONCE = 20_000;
    private static final Duration LONGEST = Duration.ofSeconds(5);
    private static final int STATEMENT_SECONDS = 8;
    private static final String FORMER = "samples_before";

    /// The rollup tables and their time columns. Each has few rows per cluster and an index to find them.
    private static final Map<String, String> ROLLED_UP = Map.of("lag_by_minute", "since", "lag_by_hour", "since");

    private final HistoryDatabase database;
    private final HistoryCleanup wanted;
    private final Instant now;

    Cleanup(HistoryDatabase database, HistoryCleanup wanted, Instant now) {
        this.database = database;
        this.wanted = wanted;
        this.now = now;
    }

    HistoryCleanup.Done run(Term term) throws SQLException {
        if (wanted.asked().dryRun()) {
            return new HistoryCleanup.Done(
                    database.transact(connection -> one(connection, "SELECT count(*)", FORMER, SampleTable.TIME)
                            + inAll(connection, "SELECT count(*)")),
                    true);
        }
        long deadline = System.nanoTime() + LONGEST.toNanos();
        long deleted = 0;
        long round;
        do {
            round = database.transact(this::deleteSomeFormer);
            deleted += round;
        } while (round == ROWS_AT_ONCE && System.nanoTime() < deadline);
        boolean complete = round < ROWS_AT_ONCE;
        if (complete) {
            deleted += database.transact(connection -> inAll(connection, "DELETE"));
            ClusterEvent event = event(term, wanted.deletedBefore() + deleted);
            database.transact(connection -> {
                UnsentEvents.add(connection, event);
                return EventTable.write(connection, List.of(event));
            });
        }
        return new HistoryCleanup.Done(deleted, complete);
    }

    /// Skips unindexed sample partitions, which are dropped within hours anyway.
    private long inAll(Connection connection, String what) throws SQLException {
        long rows = Partitions.isIndexed(connection, now) ? one(connection, what, "samples", SampleTable.TIME) : 0;
        for (Map.Entry<String, String> table : ROLLED_UP.entrySet()) {
            rows += one(connection, what, table.getKey(), table.getValue());
        }
        return rows;
    }

    private long one(Connection connection, String what, String table, String time) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(what + from(table, time))) {
            statement.setQueryTimeout(STATEMENT_SECONDS);
            bind(statement);
            if (!statement.execute()) {
                return statement.getLargeUpdateCount();
            }
            try (ResultSet row = statement.getResultSet()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    private static String from(String table, String time) {
        return " FROM repmgr." + table + " WHERE cluster = ? AND (?::integer IS NULL OR standby_node_id = ?) AND "
                + time + " < now() - make_interval(days => ?)";
    }

    private long deleteSomeFormer(Connection connection) throws SQLException {
        String sql = "DELETE FROM repmgr." + FORMER + " WHERE ctid = ANY (ARRAY(SELECT ctid"
                + from(FORMER, SampleTable.TIME) + " LIMIT " + ROWS_AT_ONCE + "))";
        try (PreparedStatement delete = connection.prepareStatement(sql)) {
            bind(delete);
            return delete.executeLargeUpdate();
        }
    }

    private void bind(PreparedStatement statement) throws SQLException {
        NodeId node = wanted.node();
        statement.setString(1, wanted.cluster().name());
        statement.setObject(2, node == null ? null : node.value(), Types.INTEGER);
        statement.setObject(3, node == null ? null : node.value(), Types.INTEGER);
        statement.setInt(4, wanted.keepDays());
    }

    private ClusterEvent event(Term term, long deleted) {
        String which = wanted.node() == null ? "" : " of node " + wanted.node();
        String age = wanted.keepDays() == 0 ? "" : " older than " + wanted.keepDays() + " days";
        return new ClusterEvent(
                UUID.randomUUID().toString(),
                now,
                wanted.cluster(),
                new ClusterEvent.Subject(EventKind.CLUSTER_CLEANUP.wireName(), wanted.node(), term, null),
                new ClusterEvent.Outcome(
                        true,
                        EventKind.CLUSTER_CLEANUP.severity(),
                        wanted.asked().by() + " deleted " + deleted + " samples" + which + age,
                        Map.of("samples", Long.toString(deleted), "keepDays", Integer.toString(wanted.keepDays()))));
    }
}
