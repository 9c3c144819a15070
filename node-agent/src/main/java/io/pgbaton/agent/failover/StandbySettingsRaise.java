package io.pgbaton.agent.failover;

import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.parameters.ManagedParameters;
import io.pgbaton.agent.postgres.Postgres;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prepares a standby for promotion when `max_connections` or a similar setting is lower than on its primary.
/// PostgreSQL stops replay in that case, and can only promote the standby after a restart with a high enough value.
record StandbySettingsRaise(ServerContext server, ClusterContext cluster, PreopenedSession session) {

    private static final Logger LOG = LoggerFactory.getLogger(StandbySettingsRaise.class);

    /// Beyond this time, crash recovery at the next start is faster than finishing the shutdown.
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    /// Returns `found` unchanged if no setting is too low. Must be called before the lease is requested, because a
    /// stopped server must not hold one.
    PreopenedSession.Open ensurePromotable(PreopenedSession.Open found) throws SQLException, IOException {
        if (!found.status().receiver().settingsTooLow()) {
            return found;
        }
        LOG.warn(
                "Restarting PostgreSQL with higher settings before the promotion: {}",
                found.status().receiver().replayBlockedBy());
        session.discard();
        Postgres postgres = server.postgres();
        postgres.raiseSettings();
        postgres.stopCleanly(STOP_TIMEOUT);
        Postgres.Outcome killed = postgres.kill(KILL_TIMEOUT);
        Duration timeout = server.timeouts().promote();
        Postgres.Outcome started = killed.done() ? ManagedParameters.start(server, cluster, Map.of(), timeout) : killed;
        if (!started.done()) {
            throw new IOException(started.message());
        }
        return session.await(timeout, () -> server.observer().progress().isRecovering(timeout));
    }
}
