package io.pgbaton.agent.act.upkeep;

import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.observe.Observation;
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
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ServerContext server;
    private @Nullable Lsn replayed;
    private long advanced = System.nanoTime();

    public ArchiveCatchUp(ServerContext server) {
        this.server = server;
    }

    /// Returns whether the server is catching up from the archive and making progress.
    public boolean goesOn(Observation seen) {
        if (!server.state().catchesUp() || seen.status() == null) {
            return false;
        }
        long now = System.nanoTime();
        Lsn reached = seen.status().wal().replayed();
        if (reached != null && (replayed == null || reached.compareTo(replayed) > 0)) {
            replayed = reached;
            advanced = now;
        }
        return now - advanced < PATIENCE.toNanos();
    }

    /// Removes `restore_command` once the server streams or has become primary.
    public void keep(Observation seen) {
        if (!server.state().catchesUp() || !(seen.streams() || seen.runsAs(Role.PRIMARY))) {
            return;
        }
        try {
            server.postgres().forget("restore_command");
            server.state().caughtUp();
            replayed = null;
            LOG.info("Caught up; removed the restore_command that fetched WAL from the backup archive");
        } catch (SQLException | IOException e) {
            LOG.warn("Failed to reset restore_command: {}", ServerContext.oneLine(e));
        }
    }
}
