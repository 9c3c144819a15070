package io.pgbaton.agent.act.promote;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.observe.Observation;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.status.ServerStatus;
import io.pgbaton.agent.postgres.status.StatusQuery;
import io.pgbaton.contracts.report.ServerState;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A connection to the server that is opened ahead of need. An election then does not wait for a connection, and a
/// promotion uses a connection that is older than the decision to promote (rule L6).
public final class ReadySession {

    private final Postgres postgres;
    private final Duration deadline;
    private @Nullable Open open;

    public ReadySession(Postgres postgres, Duration deadline) {
        this.postgres = postgres;
        this.deadline = deadline;
    }

    /// An open connection and the status that was just read through it.
    record Open(Connection connection, StatusQuery query, WalReceivers receivers, ServerStatus first) {}

    /// Opens the connection while the agent is idle, and closes it when the server has stopped.
    public void keep(Observation seen) {
        if (seen.state() != ServerState.RUNNING) {
            drop();
        } else if (open == null && seen.status() != null) {
            try {
                open = anew();
            } catch (SQLException e) {
                // Not needed yet; the next call retries.
            }
        }
    }

    /// Returns the connection for a short query on the owning thread. The caller must not close it.
    public Connection lend() throws SQLException {
        return take().connection();
    }

    /// Returns a verified connection, replacing one that has broken.
    Open take() throws SQLException {
        Open kept = open;
        if (kept != null) {
            try {
                kept = new Open(
                        kept.connection(),
                        kept.query(),
                        kept.receivers(),
                        kept.query().ask());
                open = kept;
                return kept;
            } catch (SQLException e) {
                drop();
            }
        }
        Open fresh = anew();
        open = fresh;
        return fresh;
    }

    /// Like [#acquire], but retries while the server is starting.
    Open await(Duration patience) throws SQLException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                return take();
            } catch (SQLException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
                Pause.millis(20);
            }
        }
    }

    private Open anew() throws SQLException {
        Connection connection = postgres.connect(deadline);
        try {
            StatusQuery query = new StatusQuery(connection, postgres::tooLow);
            WalReceivers receivers = new WalReceivers(connection);
            query.ask();
            return new Open(connection, query, receivers, query.ask());
        } catch (SQLException e) {
            close(connection);
            throw e;
        }
    }

    void drop() {
        Open kept = open;
        open = null;
        if (kept != null) {
            close(kept.connection());
        }
    }

    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            // The connection is unusable either way.
        }
    }
}
