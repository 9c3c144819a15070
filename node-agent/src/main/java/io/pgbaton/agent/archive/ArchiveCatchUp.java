package io.pgbaton.agent.archive;

import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.contracts.id.Lsn;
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

    private final ServerContext server;
    private @Nullable Lsn replayed;
    private long lastProgressNanos = System.nanoTime();

    public ArchiveCatchUp(ServerContext server) {
        this.server = server;
    }

    /// Returns whether the server is catching up from the archive and making progress.
    public boolean isProgressing(Observation observation) {
        if (!server.state().isCatchingUp() || observation.status() == null) {
            return false;
        }
        long now = System.nanoTime();
        Lsn reached = observation.status().wal().replayed();
        if (reached != null && (replayed == null || reached.compareTo(replayed) > 0)) {
            replayed = reached;
            lastProgressNanos = now;
        }
        return now - lastProgressNanos < STALL_TIMEOUT.toNanos();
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
