package io.pgbaton.agent.failover;

import io.pgbaton.agent.action.ServerContext;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The session that calls `pg_promote` and polls its progress. It reconnects if the connection is lost, and
/// terminates sessions that block the promotion.
final class PromotionSession {

    private static final Logger LOG = LoggerFactory.getLogger(PromotionSession.class);

    private final ServerContext server;
    private final PreopenedSession session;
    private final ServerStatus initialStatus;
    private final StringBuilder terminatedSummary = new StringBuilder();
    private PreopenedSession.Open open;
    private BlockingSessions blockers;

    PromotionSession(ServerContext server, PreopenedSession session, PreopenedSession.Open open) {
        this.server = server;
        this.session = session;
        this.initialStatus = open.status();
        this.open = open;
        this.blockers = blockersOf(open);
    }

    private BlockingSessions blockersOf(PreopenedSession.Open found) {
        return new BlockingSessions(found.connection(), new ServerProcesses(server.directory()));
    }

    /// Returns the server status from when the session was acquired.
    ServerStatus initialStatus() {
        return initialStatus;
    }

    PreopenedSession.Open open() {
        return open;
    }

    void promote() throws SQLException {
        server.postgres().promote(open.connection());
    }

    /// Returns the current status. `calledAtNanos` is when `pg_promote` was called.
    ServerStatus poll(long calledAtNanos) throws SQLException, IOException {
        ServerStatus status = queryStatus(calledAtNanos);
        if (status.receiver().settingsTooLow()) {
            // Replay found this after a pause or in the old primary's WAL tail. The next start raises the
            // settings.
            throw new IOException(status.receiver().replayBlockedBy());
        }
        if (status.role() != Role.PRIMARY) {
            blockers.terminate(status);
        }
        return status;
    }

    /// A lost or blocked session does not stop the promotion. It is abandoned only if the server hangs or is down.
    private ServerStatus queryStatus(long calledAtNanos) throws SQLException {
        try {
            return open.query().run();
        } catch (SQLException e) {
            LOG.info("Reconnecting to check the progress of the promotion: {}", ServerContext.oneLine(e));
            open = reconnect(calledAtNanos, e);
            terminatedSummary.append(blockers.summary());
            blockers = blockersOf(open);
            return open.status();
        }
    }

    private PreopenedSession.Open reconnect(long calledAtNanos, SQLException cause) throws SQLException {
        SQLException last = cause;
        while (server.observer().observe().state() == ServerState.RUNNING
                && System.nanoTime() - calledAtNanos
                        < server.timeouts().promote().toNanos()) {
            try {
                return session.acquire();
            } catch (SQLException e) {
                last = e;
            }
        }
        throw last;
    }

    /// Returns a clause about terminated sessions to append to a message.
    String terminatedSummary() {
        return terminatedSummary + blockers.summary();
    }
}
