package io.pgbaton.agent.observe;

import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.session.Ping;
import io.pgbaton.agent.postgres.session.SessionFailure;
import io.pgbaton.agent.postgres.status.ServerStatus;
import io.pgbaton.agent.postgres.status.StatusQuery;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Queries the server's status over a dedicated, persistent connection, with a timeout. Any response, including an
/// error, shows that the server is alive.
public final class StatusProbe implements AutoCloseable {

    private static final Duration PING = Duration.ofMillis(500);

    private final Postgres postgres;
    private final Duration deadline;
    private @Nullable Connection connection;
    private @Nullable StatusQuery query;

    StatusProbe(Postgres postgres, Duration deadline) {
        this.postgres = postgres;
        this.deadline = deadline;
    }

    sealed interface Answer {}

    record Answered(ServerStatus status) implements Answer {}

    /// The server is alive but the probe failed: it is full or still starting, the credentials are wrong, or the
    /// configured address is wrong. `fromServer` is true if the server itself returned the error, and false if only
    /// its postmaster responded to a ping.
    public record TurnedAway(String sqlState, String why, boolean said) implements Answer {

        public TurnedAway(String sqlState, String why) {
            this(sqlState, why, true);
        }

        boolean notReady() {
            return sqlState.equals("57P03");
        }
    }

    record Silent(String why) implements Answer {}

    Answer ask() {
        StatusQuery open = query;
        if (open == null) {
            return askAnew();
        }
        try {
            return new Answered(open.ask());
        } catch (SQLException e) {
            keepIfAnswered(e);
            // An administrator or a timeout setting terminated the session. The server may still be running.
            return hasEnded(e) ? askAnew() : unanswered(e);
        }
    }

    private Answer askAnew() {
        StatusQuery fresh;
        try {
            fresh = connectedOrListening();
        } catch (SQLException e) {
            close();
            return notConnected(e);
        }
        try {
            return new Answered(fresh.ask());
        } catch (SQLException e) {
            keepIfAnswered(e);
            return unanswered(e);
        }
    }

    /// Retries once if the connection failed but a ping succeeds, because the server may just have begun listening.
    private StatusQuery connectedOrListening() throws SQLException {
        try {
            return connected();
        } catch (SQLException e) {
            close();
            if (SessionFailure.of(e) == SessionFailure.UNREACHED && postgres.ping(PING) == Ping.Answer.LIVES) {
                return connected();
            }
            throw e;
        }
    }

    private void keepIfAnswered(SQLException e) {
        Connection open = connection;
        try {
            if (open != null && outlives(open, e)) {
                // The error may mean that the server has dropped the prepared statement.
                query = new StatusQuery(open, postgres::tooLow);
                return;
            }
        } catch (SQLException broken) {
            // The connection has closed in the meantime.
        }
        close();
    }

    /// Whether the session is still usable after an error. It is kept, because whatever blocks a query may also
    /// block new connections.
    static boolean outlives(Connection session, SQLException e) throws SQLException {
        return SessionFailure.of(e) == SessionFailure.ANSWERED && !hasEnded(e) && !session.isClosed();
    }

    /// Sets `statement_timeout`, so that a responsive server reports a blocked query before the client times out. A
    /// query that is not canceled indicates a hung server.
    static void cancelAfter(long millis, Connection session) throws SQLException {
        try (Statement statement = session.createStatement()) {
            statement.execute("SET statement_timeout = " + Math.max(1, millis));
        }
    }

    private StatusQuery connected() throws SQLException {
        Connection fresh = postgres.connect(deadline);
        connection = fresh;
        cancelAfter(deadline.toMillis() * 3 / 4, fresh);
        StatusQuery asking = new StatusQuery(fresh, postgres::tooLow);
        query = asking;
        return asking;
    }

    private static Answer unanswered(SQLException e) {
        return SessionFailure.of(e) == SessionFailure.ANSWERED
                ? new TurnedAway(SessionFailure.sqlState(e), SessionFailure.words(e))
                : new Silent(SessionFailure.words(e));
    }

    private Answer notConnected(SQLException e) {
        String why = SessionFailure.words(e);
        return switch (SessionFailure.of(e)) {
            case ANSWERED -> new TurnedAway(SessionFailure.sqlState(e), why);
            // The connection failed, so ping the address in postmaster.pid.
            case UNREACHED ->
                switch (postgres.ping(PING)) {
                    case LIVES, ASKS_OTHERS -> new TurnedAway(SessionFailure.sqlState(e), why, false);
                    case NOBODY, SILENT -> new Silent(why);
                };
            case TIMED_OUT ->
                postgres.ping(PING) == Ping.Answer.ASKS_OTHERS
                        ? new TurnedAway(
                                SessionFailure.sqlState(e),
                                "authentication is waiting for an external service (see pg_hba.conf): " + why,
                                false)
                        : new Silent(why);
        };
    }

    private static boolean hasEnded(SQLException e) {
        String state = SessionFailure.sqlState(e);
        return SessionFailure.of(e) == SessionFailure.UNREACHED || state.startsWith("57P") || state.startsWith("25P");
    }

    @Override
    public void close() {
        Connection open = connection;
        connection = null;
        query = null;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                // The connection is unusable either way.
            }
        }
    }
}
