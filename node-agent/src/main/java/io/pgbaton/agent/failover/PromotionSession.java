package io.pgbaton.agent.failover;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.health.ProcessActivity;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.health.WorkMeter;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.WorkProgress;
import java.io.IOException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The session that calls `pg_promote` and polls its progress. It reconnects if the connection is lost, and
/// terminates sessions that block the promotion.
final class PromotionSession implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PromotionSession.class);

    private final ServerContext server;
    private final PreopenedSession session;
    private final ServerStatus initialStatus;
    private final StringBuilder terminatedSummary = new StringBuilder();
    private PreopenedSession.Open open;
    private BlockingSessions blockers;
    private final ProcessActivity startup;
    private @Nullable WorkMeter replay;
    private long backlogBytes;

    PromotionSession(ServerContext server, PreopenedSession session, PreopenedSession.Open open) {
        this.server = server;
        this.session = session;
        this.initialStatus = open.status();
        this.open = open;
        this.blockers = blockersOf(open);
        this.startup = new ProcessActivity(server.directory(), "startup");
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

    /// `walEnd` is where replay is expected to end.
    void promote(Lsn walEnd) throws SQLException {
        backlogBytes = walEnd.bytesAheadOf(replayed(initialStatus));
        replay = server.observer().progress().begin(WorkProgress.Activity.REPLAY);
        server.postgres().promote(open.connection());
    }

    /// Whether the promotion has made no progress for `promote_check_timeout` (rule F9).
    boolean isStalled() {
        return replay != null && replay.isStalled(server.timeouts().promote());
    }

    private static Lsn replayed(ServerStatus status) {
        return ElectionResponder.position(status).replayed();
    }

    /// Returns the current status, and records the progress of replay.
    ServerStatus poll() throws SQLException, IOException {
        ServerStatus status = queryStatus();
        if (replay != null) {
            replay.advance(replayed(status).bytesAheadOf(replayed(initialStatus)), backlogBytes);
            if (startup.isBusy()) {
                replay.markActive();
            }
        }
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
    private ServerStatus queryStatus() throws SQLException {
        try {
            return open.query().run();
        } catch (SQLException e) {
            LOG.info("Reconnecting to check the progress of the promotion: {}", ServerContext.oneLine(e));
            open = reconnect(e);
            terminatedSummary.append(blockers.summary());
            blockers = blockersOf(open);
            return open.status();
        }
    }

    private PreopenedSession.Open reconnect(SQLException cause) throws SQLException {
        SQLException last = cause;
        while (server.observer().observe().state() == ServerState.RUNNING && !isStalled()) {
            try {
                return session.acquire();
            } catch (SQLException e) {
                last = e;
                Pause.millis(10);
            }
        }
        throw last;
    }

    /// Returns a clause about terminated sessions to append to a message.
    String terminatedSummary() {
        return terminatedSummary + blockers.summary();
    }

    /// Ends the progress report. The connection stays open.
    @Override
    public void close() {
        if (replay != null) {
            replay.close();
        }
    }
}
