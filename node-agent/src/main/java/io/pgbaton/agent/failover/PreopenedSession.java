package io.pgbaton.agent.failover;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.health.StatusQuery;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.report.ServerState;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A connection to the server that is opened ahead of need. An election then does not wait for a connection, and a
/// promotion uses a connection that is older than the decision to promote (rule L6).
public final class PreopenedSession {

    private final Postgres postgres;
    private final Duration deadline;
    private @Nullable Open open;

    public PreopenedSession(Postgres postgres, Duration deadline) {
        this.postgres = postgres;
        this.deadline = deadline;
    }

    /// An open connection and the status that was just read through it.
    record Open(
            Connection connection,
            StatusQuery query,
            WalReceivers receivers,
            WalEndReader walEnd,
            ServerStatus status) {}

    /// Opens the connection while the agent is idle, and closes it when the server has stopped.
    public void maintain(Observation observation) {
        if (observation.state() != ServerState.RUNNING) {
            discard();
        } else if (open == null && observation.status() != null) {
            try {
                open = connect();
            } catch (SQLException e) {
                // Not needed yet; the next call retries.
            }
        }
    }

    /// Returns the connection for a short query on the owning thread. The caller must not close it.
    public Connection borrow() throws SQLException {
        return acquire().connection();
    }

    /// Returns a verified connection, replacing one that has broken.
    Open acquire() throws SQLException {
        Open current = open;
        if (current != null) {
            try {
                current = new Open(
                        current.connection(),
                        current.query(),
                        current.receivers(),
                        current.walEnd(),
                        current.query().run());
                open = current;
                return current;
            } catch (SQLException e) {
                discard();
            }
        }
        Open fresh = connect();
        open = fresh;
        return fresh;
    }

    /// Like [#acquire], but retries until the timeout has passed and the server is not `recovering`.
    Open await(Duration timeout, BooleanSupplier recovering) throws SQLException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            try {
                return acquire();
            } catch (SQLException e) {
                if (System.nanoTime() > deadline && !recovering.getAsBoolean()) {
                    throw e;
                }
                Pause.millis(20);
            }
        }
    }

    private Open connect() throws SQLException {
        Connection connection = postgres.connect(deadline);
        try {
            StatusQuery query = new StatusQuery(connection, postgres::settingsBelowPrimary);
            WalReceivers receivers = new WalReceivers(connection);
            query.run();
            return new Open(connection, query, receivers, new WalEndReader(), query.run());
        } catch (SQLException e) {
            Sessions.discard(connection);
            throw e;
        }
    }

    public void discard() {
        Open current = open;
        open = null;
        if (current != null) {
            Sessions.discard(current.connection());
        }
    }
}
