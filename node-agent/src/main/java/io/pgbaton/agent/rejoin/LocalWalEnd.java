package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.failover.ElectionResponder;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.wal.WalRecords;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the end of the local WAL, and waits for replay to reach it.
final class LocalWalEnd {
    private static final Logger LOG = LoggerFactory.getLogger(LocalWalEnd.class);

    private static final long IDLE_NANOS = Duration.ofMillis(300).toNanos();

    private final ServerContext server;
    private Lsn lastReplayed = new Lsn(0);
    private long since = System.nanoTime();

    LocalWalEnd(ServerContext server) {
        this.server = server;
    }

    /// Returns the end of the last complete record, reading `pg_wal` from `known` onward. Falls back to the replay
    /// position, which reveals a divergence as soon as replay has passed the fork.
    Lsn read(FreezeAnswer.Position position, Lsn known) {
        try {
            return Lsn.furthest(
                    position.replayed(), WalRecords.end(server.directory(), position.timeline(), known, _ -> {}));
        } catch (IOException e) {
            LOG.debug("Failed to read the end of the local WAL: {}", e.toString());
            return position.replayed();
        }
    }

    /// Waits until the server streams, or replay is idle and is not waiting for `recovery_min_apply_delay`. Returns
    /// false if `cancelled` becomes true or the server makes no progress for `timeout`.
    boolean await(Duration timeout, BooleanSupplier cancelled) {
        while (true) {
            Lsn before = lastReplayed;
            if (Pause.until(
                    () -> cancelled.getAsBoolean()
                            || isReplayFinished(server.observer().observe()),
                    timeout,
                    50)) {
                return !cancelled.getAsBoolean();
            }
            if (lastReplayed.equals(before)) {
                return false;
            }
        }
    }

    private boolean isReplayFinished(Observation observation) {
        Optional<FreezeAnswer.Position> position = ElectionResponder.position(observation);
        if (position.isEmpty()
                || !observation.runsAs(Role.STANDBY)
                || (observation.isDelayed() && !observation.streams())) {
            since = System.nanoTime();
            return false;
        }
        if (!position.get().replayed().equals(lastReplayed)) {
            lastReplayed = position.get().replayed();
            since = System.nanoTime();
        }
        return observation.streams() || System.nanoTime() - since > IDLE_NANOS;
    }
}
