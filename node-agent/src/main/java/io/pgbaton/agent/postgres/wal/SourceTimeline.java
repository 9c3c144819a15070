package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.id.PostgresVersion.Feature;
import io.pgbaton.contracts.id.Timeline;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/// The timeline in a primary's control file, which `pg_rewind` relies on. After a promotion, it is the old timeline
/// until the first checkpoint completes. That checkpoint is spread over minutes unless another one is requested.
public record SourceTimeline(Sessions sessions) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// Since PostgreSQL 16, `pg_rewind` also uses the minimum recovery point, which a promotion updates
    /// immediately.
    private static final String TIMELINE_QUERY = """
            SELECT CASE WHEN %s
                        THEN greatest(c.timeline_id, r.min_recovery_end_timeline)
                        ELSE c.timeline_id END
              FROM pg_catalog.pg_control_checkpoint() AS c, pg_catalog.pg_control_recovery() AS r
            """.formatted(Feature.REWIND_DETECTS_PROMOTION.sqlCondition());

    public Timeline query(Conninfo source) throws SQLException {
        try (Connection connection = sessions.open(source, TIMEOUT)) {
            return Jdbc.row(connection, TIMELINE_QUERY, row -> new Timeline(row.getLong(1)));
        }
    }

    /// Returns false if the source cannot be queried.
    public boolean isInRecovery(Conninfo source) {
        try (Connection connection = sessions.open(source, TIMEOUT)) {
            return Jdbc.row(connection, "SELECT pg_catalog.pg_is_in_recovery()", row -> row.getBoolean(1));
        } catch (SQLException e) {
            return false;
        }
    }

    public void checkpoint(Conninfo source, Duration timeout) throws SQLException {
        try (Connection connection = sessions.open(source, timeout.plus(TIMEOUT))) {
            Jdbc.checkpoint(connection, timeout);
        }
    }
}
