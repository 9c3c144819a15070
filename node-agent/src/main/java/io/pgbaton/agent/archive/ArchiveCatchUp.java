package io.pgbaton.agent.archive;

import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets a server that was restored from a backup fetch WAL from the backup archive, but only until it first
/// streams. A standby must not replay archived WAL from other timelines or beyond its promise (rules F4, R4).
public final class ArchiveCatchUp {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveCatchUp.class);

    /// How long replay may stall before the standby is considered detached.
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

    /// The limit for a server that appears to have diverged. Its position and timeline are not read atomically, so
    /// they are trusted only while replay makes no progress.
    private static final Duration DIVERGED_TIMEOUT = Duration.ofSeconds(5);

    private final ServerContext server;
    private @Nullable Lsn replayed;
    private long lastProgressNanos = System.nanoTime();

    public ArchiveCatchUp(ServerContext server) {
        this.server = server;
    }

    /// Returns whether the server is catching up from the archive and making progress. `primary` is the primary's
    /// timeline, if it is known.
    public boolean isProgressing(Observation observation, @Nullable Timeline primary) {
        if (!server.state().isCatchingUp() || observation.status() == null) {
            return false;
        }
        long now = System.nanoTime();
        Heartbeat.Wal wal = observation.status().wal();
        Lsn reached = wal.replayed();
        if (reached != null && (replayed == null || reached.compareTo(replayed) > 0)) {
            replayed = reached;
            lastProgressNanos = now;
        }
        return now - lastProgressNanos
                < stallTimeout(server.directory(), wal, primary).toNanos();
    }

    /// The archive can contain WAL of a former primary that its successor never had. A server that has replayed it
    /// needs a rewind, and gains nothing from waiting.
    static Duration stallTimeout(DataDirectory directory, Heartbeat.Wal wal, @Nullable Timeline primary) {
        Lsn reached = wal.replayed();
        try {
            boolean diverged = primary != null
                    && reached != null
                    && directory
                            .history(primary)
                            .divergence(wal.timeline(), reached)
                            .flatMap(TimelineHistory.Divergence::fork)
                            .isPresent();
            return diverged ? DIVERGED_TIMEOUT : STALL_TIMEOUT;
        } catch (IOException | IllegalArgumentException _) {
            return STALL_TIMEOUT;
        }
    }

    /// Removes `restore_command` once the server streams or has become primary.
    public void finishIfStreaming(Observation observation) {
        if (!server.state().isCatchingUp() || !(observation.streams() || observation.runsAs(Role.PRIMARY))) {
            return;
        }
        try {
            server.postgres().reset("restore_command");
            server.state().markCaughtUp();
            replayed = null;
            LOG.info("Caught up; removed the restore_command that fetched WAL from the backup archive");
        } catch (SQLException | IOException e) {
            LOG.warn("Failed to reset restore_command: {}", ServerContext.oneLine(e));
        }
    }
}
