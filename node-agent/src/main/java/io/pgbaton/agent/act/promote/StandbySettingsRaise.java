package io.pgbaton.agent.act.promote;

import io.pgbaton.agent.act.context.ClusterContext;
import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.act.upkeep.InheritedSettingsRepair;
import io.pgbaton.agent.postgres.Postgres;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prepares a standby for promotion when `max_connections` or a similar setting is lower than on its primary.
/// PostgreSQL stops replay in that case, and can only promote the standby after a restart with a high enough value.
final class StandbySettingsRaise {

    private static final Logger LOG = LoggerFactory.getLogger(StandbySettingsRaise.class);

    /// Beyond this time, crash recovery at the next start is faster than finishing the shutdown.
    private static final Duration STOP = Duration.ofSeconds(15);

    private static final Duration KILL = Duration.ofSeconds(10);

    private final ServerContext body;
    private final ReadySession session;
    private final InheritedSettingsRepair inherited;

    StandbySettingsRaise(ServerContext body, ClusterContext voice, ReadySession session) {
        this.body = body;
        this.session = session;
        this.inherited = new InheritedSettingsRepair(body, voice);
    }

    /// Returns `found` unchanged if no setting is too low. Must be called before the lease is requested, because a
    /// stopped server must not hold one.
    ReadySession.Open promotable(ReadySession.Open found) throws SQLException, IOException {
        if (!found.first().receiver().settingsTooLow()) {
            return found;
        }
        LOG.warn(
                "Restarting PostgreSQL with higher settings before the promotion: {}",
                found.first().receiver().replayBlockedBy());
        session.drop();
        Postgres postgres = body.postgres();
        postgres.raiseSettings();
        postgres.stopCleanly(STOP);
        Postgres.Outcome gone = postgres.kill(KILL);
        Optional<String> wrong = gone.done() ? inherited.beforeStart() : Optional.of(gone.words());
        if (wrong.isPresent()) {
            throw new IOException(wrong.get());
        }
        Postgres.Outcome started = postgres.start(body.patience().promote());
        if (!started.done()) {
            throw new IOException(started.words());
        }
        return session.await(body.patience().promote());
    }
}
