package io.pgbaton.agent.health;

import io.pgbaton.agent.postgres.Ping;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.SessionFailure;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Queries the server's status over a dedicated, persistent connection, with a timeout. Any response, including an
/// error, shows that the server is alive.
public final class StatusProbe implements AutoCloseable {

    private static final Duration PING_TIMEOUT = Duration.ofMillis(500);

    private final Postgres postgres;
    private final Supplier<Duration> timeouts;
    private Duration timeout;
    private @Nullable Connection connection;
    private @Nullable StatusQuery query;

    StatusProbe(Postgres postgres, Supplier<Duration> timeouts) {
        this.postgres = postgres;
        this.timeouts = timeouts;
        this.timeout = timeouts.get();
    }

    sealed interface Result {}

    record Success(ServerStatus status) implements Result {}

    /// The server is alive but the probe failed: it is full or still starting, the credentials are wrong, or the
    /// configured address is wrong. `fromServer` is true if the server itself returned the error, and false if only
    /// its postmaster responded to a ping.
    public record Rejected(String sqlState, String reason, boolean fromServer) implements Result {

        public Rejected(String sqlState, String reason) {
            this(sqlState, reason, true);
        }

        boolean notReady() {
            return sqlState.equals("57P03");
        }
    }

    record NoResponse(String reason) implements Result {}

    Result probe() {
        if (!timeout.equals(timeouts.get())) {
            timeout = timeouts.get();
            close();
        }
        StatusQuery open = query;
        if (open == null) {
            return reconnectAndProbe();
        }
        try {
            return new Success(open.run());
        } catch (SQLException e) {
            closeUnlessUsable(e);
            // An administrator or a timeout setting terminated the session. The server may still be running.
            return isSessionTerminated(e) ? reconnectAndProbe() : queryFailed(e);
        }
    }

    private Result reconnectAndProbe() {
        StatusQuery fresh;
        try {
            fresh = connectWithRetry();
        } catch (SQLException e) {
            close();
            return connectFailed(e);
        }
        try {
            return new Success(fresh.run());
        } catch (SQLException e) {
            closeUnlessUsable(e);
            return queryFailed(e);
        }
    }

    /// Retries once if the connection failed but a ping succeeds, because the server may just have begun listening.
    private StatusQuery connectWithRetry() throws SQLException {
        try {
            return connect();
        } catch (SQLException e) {
            close();
            if (SessionFailure.of(e) == SessionFailure.UNREACHED
                    && postgres.ping(PING_TIMEOUT) == Ping.Result.RESPONDING) {
                return connect();
            }
            throw e;
        }
    }

    private void closeUnlessUsable(SQLException e) {
        Connection open = connection;
        try {
            if (open != null && survives(open, e)) {
                // The error may mean that the server has dropped the prepared statement.
                query = new StatusQuery(open, postgres::settingsBelowPrimary);
                return;
            }
        } catch (SQLException broken) {
            // The connection has closed in the meantime.
        }
        close();
    }

    /// Whether the session is still usable after an error. It is kept, because whatever blocks a query may also
    /// block new connections.
    static boolean survives(@Nullable Connection session, SQLException e) {
        try {
            return session != null
                    && SessionFailure.of(e) == SessionFailure.ANSWERED
                    && !isSessionTerminated(e)
                    && !session.isClosed();
        } catch (SQLException _) {
            return false;
        }
    }

    /// Sets `statement_timeout`, so that a responsive server reports a blocked query before the client times out. A
    /// query that is not canceled indicates a hung server.
    static void setStatementTimeout(long millis, Connection session) throws SQLException {
        Sql.execute(session, "SET statement_timeout = " + Math.max(1, millis));
    }

    private StatusQuery connect() throws SQLException {
        Connection fresh = postgres.connect(timeout);
        connection = fresh;
        setStatementTimeout(timeout.toMillis() * 3 / 4, fresh);
        StatusQuery statusQuery = new StatusQuery(fresh, postgres::settingsBelowPrimary);
        query = statusQuery;
        return statusQuery;
    }

    private static Result queryFailed(SQLException e) {
        return SessionFailure.of(e) == SessionFailure.ANSWERED
                ? new Rejected(SessionFailure.sqlState(e), SessionFailure.describe(e))
                : new NoResponse(SessionFailure.describe(e));
    }

    private Result connectFailed(SQLException e) {
        String reason = SessionFailure.describe(e);
        return switch (SessionFailure.of(e)) {
            case ANSWERED -> new Rejected(SessionFailure.sqlState(e), reason);
            // The connection failed, so ping the address in postmaster.pid.
            case UNREACHED ->
                switch (postgres.ping(PING_TIMEOUT)) {
                    case RESPONDING, EXTERNAL_AUTHENTICATION -> new Rejected(SessionFailure.sqlState(e), reason, false);
                    case NOT_LISTENING, SILENT -> new NoResponse(reason);
                };
            case TIMED_OUT ->
                postgres.ping(PING_TIMEOUT) == Ping.Result.EXTERNAL_AUTHENTICATION
                        ? new Rejected(
                                SessionFailure.sqlState(e),
                                "authentication is waiting for an external service (see pg_hba.conf): " + reason,
                                false)
                        : new NoResponse(reason);
        };
    }

    private static boolean isSessionTerminated(SQLException e) {
        String state = SessionFailure.sqlState(e);
        return SessionFailure.of(e) == SessionFailure.UNREACHED || state.startsWith("57P") || state.startsWith("25P");
    }

    @Override
    public void close() {
        Sessions.discard(connection);
        connection = null;
        query = null;
    }
}
