package io.pgbaton.agent.failover;

import io.pgbaton.agent.archive.ArchiveReader;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.TimelinePlaceholders;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes one promotion skip the timeline IDs that other servers have used in the archive (rule A2). PostgreSQL cannot
/// see them, because the agent hides the archive's history files from a standby.
final class ArchivedTimelines {

    private static final Logger LOG = LoggerFactory.getLogger(ArchivedTimelines.class);

    /// Clients are waiting. A reused ID is reported by the archiver and can be repaired.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final ServerContext server;
    private final TimelinePlaceholders placeholders;
    private final Map<Timeline, byte[]> found = new HashMap<>();

    ArchivedTimelines(ServerContext server) {
        this.server = server;
        this.placeholders = new TimelinePlaceholders(server.directory());
    }

    /// Reserves the archive's timelines above `current`. Like PostgreSQL, it stops at the first free ID.
    void reserve(Connection connection, Timeline current) throws SQLException, IOException {
        ArchiveReader archive = new ArchiveReader(server, connection);
        placeholders.removeUnused(); // An agent that was killed during a promotion leaves them behind.
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (long id = current.value() + 1; ; id++) {
            Timeline timeline = new Timeline(id);
            if (Files.exists(placeholders.fileOf(timeline))) {
                continue;
            }
            Optional<byte[]> history =
                    archive.read(DataDirectory.historyFile(timeline), Duration.ofNanos(deadline - System.nanoTime()));
            if (history.isEmpty()) {
                return;
            }
            LOG.info("Skipping timeline {}, which is already in the archive", timeline);
            found.put(timeline, history.get());
            placeholders.add(timeline);
        }
    }

    /// Called after the promotion. Standbys request every history file up to the new timeline, and archive
    /// them if `archive_mode` is `always`, so the files must match the archive.
    void install() throws IOException {
        for (Map.Entry<Timeline, byte[]> history : found.entrySet()) {
            placeholders.replace(history.getKey(), history.getValue());
        }
        found.clear();
    }

    /// Called when the attempt has ended, successfully or not.
    void release() throws IOException {
        if (!found.isEmpty()) {
            placeholders.removeUnused();
            found.clear();
        }
    }
}
