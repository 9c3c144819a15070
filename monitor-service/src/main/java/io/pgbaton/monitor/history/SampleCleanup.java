package io.pgbaton.monitor.history;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.fleet.HistoryCleanup;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.monitor.history.table.EventOutbox;
import io.pgbaton.monitor.history.table.EventTable;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.Partitions;
import io.pgbaton.monitor.history.table.SampleTable;
import io.pgbaton.sql.Sql;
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
final class SampleCleanup {

    private static final int BATCH_ROWS = 20_000;
    private static final Duration MAX_DURATION = Duration.ofSeconds(5);
    private static final int STATEMENT_TIMEOUT_SECONDS = 8;
    private static final String LEGACY_TABLE = "samples_before";

    /// The rollup tables and their time columns. Each has few rows per cluster and an index to find them.
    private static final Map<String, String> ROLLUP_TABLES = Map.of("lag_by_minute", "since", "lag_by_hour", "since");

    private final HistoryDatabase database;
    private final HistoryCleanup request;
    private final Instant now;

    SampleCleanup(HistoryDatabase database, HistoryCleanup request, Instant now) {
        this.database = database;
        this.request = request;
        this.now = now;
    }

    HistoryCleanup.Done run(Term term) throws SQLException {
        if (request.asked().dryRun()) {
            return new HistoryCleanup.Done(
                    database.transact(
                            connection -> executeOnTable(connection, "SELECT count(*)", LEGACY_TABLE, SampleTable.TIME)
                                    + executeOnAllTables(connection, "SELECT count(*)")),
                    true);
        }
        long deadline = System.nanoTime() + MAX_DURATION.toNanos();
        long deleted = 0;
        long round;
        do {
            round = database.transact(this::deleteLegacyBatch);
            deleted += round;
        } while (round == BATCH_ROWS && System.nanoTime() < deadline);
        boolean complete = round < BATCH_ROWS;
        if (complete) {
            deleted += database.transact(connection -> executeOnAllTables(connection, "DELETE"));
            ClusterEvent event = event(term, request.deletedBefore() + deleted);
            database.transact(connection -> {
                EventOutbox.add(connection, event);
                return EventTable.write(connection, List.of(event));
            });
        }
        return new HistoryCleanup.Done(deleted, complete);
    }

    /// Skips unindexed sample partitions, which are dropped within hours anyway.
    private long executeOnAllTables(Connection connection, String verb) throws SQLException {
        long rows = Partitions.isIndexed(connection, now)
                ? executeOnTable(connection, verb, "samples", SampleTable.TIME)
                : 0;
        for (Map.Entry<String, String> table : ROLLUP_TABLES.entrySet()) {
            rows += executeOnTable(connection, verb, table.getKey(), table.getValue());
        }
        return rows;
    }

    private long executeOnTable(Connection connection, String verb, String table, String time) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(verb + from(table, time))) {
            statement.setQueryTimeout(STATEMENT_TIMEOUT_SECONDS);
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

    private long deleteLegacyBatch(Connection connection) throws SQLException {
        String sql = "DELETE FROM repmgr." + LEGACY_TABLE + " WHERE ctid = ANY (ARRAY(SELECT ctid"
                + from(LEGACY_TABLE, SampleTable.TIME) + " LIMIT " + BATCH_ROWS + "))";
        try (PreparedStatement delete = connection.prepareStatement(sql)) {
            bind(delete);
            return delete.executeLargeUpdate();
        }
    }

    private void bind(PreparedStatement statement) throws SQLException {
        NodeId node = request.node();
        Sql.TypedParameter standby = Sql.nullable(Types.INTEGER, node == null ? null : node.value());
        Sql.bind(statement, request.cluster().name(), standby, standby, request.keepDays());
    }

    private ClusterEvent event(Term term, long deleted) {
        String which = request.node() == null ? "" : " of node " + request.node();
        String age = request.keepDays() == 0 ? "" : " older than " + request.keepDays() + " days";
        return new ClusterEvent(
                UUID.randomUUID().toString(),
                now,
                request.cluster(),
                new ClusterEvent.Subject(EventKind.CLUSTER_CLEANUP.wireName(), request.node(), term, null),
                new ClusterEvent.Outcome(
                        true,
                        EventKind.CLUSTER_CLEANUP.severity(),
                        request.asked().by() + " deleted " + deleted + " samples" + which + age,
                        Map.of("samples", Long.toString(deleted), "keepDays", Integer.toString(request.keepDays()))));
    }
}
