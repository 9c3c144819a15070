package io.pgbaton.agent.observe;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.session.SessionFailure;
import io.pgbaton.contracts.report.ServerState;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Connects to the server through `conninfo`, as other nodes do. The agent may use a local connection, which would
/// not reveal that `conninfo` leads to no server, the wrong server or a read-only one. Runs on its own thread,
/// because name resolution can be slow.
public final class ConninfoProbe implements Runnable {

    private static final Duration DEADLINE = Duration.ofSeconds(5);
    /// A busy server times out occasionally.
    private static final int SLOW = 6;

    private static final long EVERY_MILLIS = 10_000;
    private static final long SOON_MILLIS = 3_000;

    /// Checks only the server-wide setting. A role or database may be read-only on purpose.
    private static final String READ_ONLY = """
            SELECT EXISTS (SELECT FROM pg_catalog.pg_settings
                            WHERE name = 'default_transaction_read_only' AND setting = 'on'
                              AND source NOT IN ('user', 'database', 'database user'))
            """;

    private final Postgres postgres;
    private final Observer observer;
    private volatile StatusProbe.@Nullable TurnedAway shut;
    private volatile boolean readOnly;
    private int failures;

    public ConninfoProbe(Postgres postgres, Observer observer) {
        this.postgres = postgres;
        this.observer = observer;
    }

    /// Returns why connections through `conninfo` fail, if they do.
    public Optional<StatusProbe.TurnedAway> shut() {
        return Optional.ofNullable(shut);
    }

    /// Whether transactions are read-only by default.
    public boolean isReadOnly() {
        return readOnly;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            round();
            Pause.millis(failures == 0 ? EVERY_MILLIS : SOON_MILLIS);
        }
    }

    /// Ignores single failures, and a server that is down, full or not ready, which is reported elsewhere.
    private void round() {
        if (observer.last().state() != ServerState.RUNNING) {
            opened();
            return;
        }
        try (Connection inside = postgres.connectAsOthers(DEADLINE);
                Statement statement = inside.createStatement();
                ResultSet row = statement.executeQuery(READ_ONLY)) {
            row.next();
            readOnly = row.getBoolean(1);
            opened();
        } catch (SQLException e) {
            String state = SessionFailure.sqlState(e);
            if (state.startsWith("53") || state.startsWith("57")) {
                opened();
            } else if (++failures >= (SessionFailure.of(e) == SessionFailure.TIMED_OUT ? SLOW : 2)) {
                shut = new StatusProbe.TurnedAway(state, SessionFailure.words(e));
            }
        }
    }

    private void opened() {
        failures = 0;
        shut = null;
    }
}
