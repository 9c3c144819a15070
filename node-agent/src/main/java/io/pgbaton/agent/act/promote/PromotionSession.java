package io.pgbaton.agent.act.promote;

import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.postgres.process.ServerProcesses;
import io.pgbaton.agent.postgres.status.ServerStatus;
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
    private final ReadySession session;
    private final ServerStatus before;
    private final StringBuilder ended = new StringBuilder();
    private ReadySession.Open open;
    private BlockingSessions blockers;

    PromotionSession(ServerContext server, ReadySession session, ReadySession.Open open) {
        this.server = server;
        this.session = session;
        this.before = open.first();
        this.open = open;
        this.blockers = blockersOf(open);
    }

    private BlockingSessions blockersOf(ReadySession.Open found) {
        return new BlockingSessions(found.connection(), new ServerProcesses(server.directory()));
    }

    /// Returns the server status from when the session was acquired.
    ServerStatus before() {
        return before;
    }

    void promote() throws SQLException {
        server.postgres().promote(open.connection());
    }

    /// Returns the current status. `calledAtNanos` is when `pg_promote` was called.
    ServerStatus look(long called) throws SQLException, IOException {
        ServerStatus seen = asked(called);
        if (seen.receiver().settingsTooLow()) {
            // Replay found this after a pause or in the old primary's WAL tail. The next start raises the
            // settings.
            throw new IOException(seen.receiver().replayBlockedBy());
        }
        if (seen.role() != Role.PRIMARY) {
            blockers.end(seen);
        }
        return seen;
    }

    /// A lost or blocked session does not stop the promotion. It is abandoned only if the server hangs or is down.
    private ServerStatus asked(long called) throws SQLException {
        try {
            return open.query().ask();
        } catch (SQLException e) {
            LOG.info("Reconnecting to check the progress of the promotion: {}", ServerContext.oneLine(e));
            open = another(called, e);
            ended.append(blockers.words());
            blockers = blockersOf(open);
            return open.first();
        }
    }

    private ReadySession.Open another(long called, SQLException why) throws SQLException {
        SQLException last = why;
        while (server.observer().look().state() == ServerState.RUNNING
                && System.nanoTime() - called < server.patience().promote().toNanos()) {
            try {
                return session.take();
            } catch (SQLException e) {
                last = e;
            }
        }
        throw last;
    }

    /// Returns a clause about terminated sessions to append to a message.
    String ended() {
        return ended + blockers.words();
    }
}
