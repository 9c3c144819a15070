package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.SettingQuery;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/// Checks whether the source of a copy accepts writes, at most once per second. A source that cannot be queried does
/// not count as writable.
final class SourceProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Sessions sessions;
    private final Conninfo source;
    private long due = System.nanoTime();
    private boolean writable;

    SourceProbe(Sessions sessions, Conninfo source) {
        this.sessions = sessions;
        this.source = source;
    }

    boolean isWritable() {
        if (System.nanoTime() - due >= 0) {
            try (Connection connection = sessions.open(source, TIMEOUT)) {
                writable = SettingQuery.column(connection, "SELECT pg_catalog.pg_is_in_recovery()::text")
                        .contains("false");
            } catch (SQLException _) {
                writable = false;
            }
            due = System.nanoTime() + INTERVAL.toNanos();
        }
        return writable;
    }
}
