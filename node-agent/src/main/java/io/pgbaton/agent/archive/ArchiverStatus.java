package io.pgbaton.agent.archive;

import io.pgbaton.agent.postgres.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;

/// The content of `pg_stat_archiver`. A file name is empty if there is none.
///
/// @param working whether the archiver's last attempt succeeded
record ArchiverStatus(String lastArchived, String lastFailed, long failures, boolean working) {

    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{24}");

    static ArchiverStatus query(Connection connection) throws SQLException {
        return Jdbc.row(
                connection,
                """
                        SELECT coalesce(last_archived_wal, ''), coalesce(last_failed_wal, ''), failed_count,
                               coalesce(last_archived_time > coalesce(last_failed_time, '-infinity'), false)
                        FROM pg_catalog.pg_stat_archiver
                        """,
                row -> new ArchiverStatus(row.getString(1), row.getString(2), row.getLong(3), row.getBoolean(4)));
    }

    /// Whether the archive accepted an earlier segment just before the failure. The former primary archived in
    /// order, so this suggests an outage and not a duplicate.
    boolean failedAfterEarlierSegment() {
        return SEGMENT.matcher(lastArchived).matches()
                && SEGMENT.matcher(lastFailed).matches()
                && lastArchived.compareTo(lastFailed) < 0;
    }
}
