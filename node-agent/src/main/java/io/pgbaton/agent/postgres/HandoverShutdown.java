package io.pgbaton.agent.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the shutdown of a primary in a switchover. PostgreSQL also waits for the archiver and for every replication
/// client, but the promotion needs only the cluster's standbys to have the shutdown checkpoint.
final class HandoverShutdown {

    private static final Logger LOG = LoggerFactory.getLogger(HandoverShutdown.class);

    /// How long other replication clients may take. A logical one delays the shutdown checkpoint itself.
    private static final Duration CLIENT_GRACE = Duration.ofSeconds(1);

    /// Lets a healthy archiver finish the last segment.
    private static final Duration ARCHIVER_GRACE = Duration.ofMillis(200);

    /// Without an archiver or other senders, the postmaster waits only for clients that are trying to reconnect.
    private static final Duration EXIT_GRACE = Duration.ofMillis(20);

    private final DataDirectory directory;
    private final List<ProcessHandle> standbySenders = new ArrayList<>();
    private final List<ProcessHandle> otherSenders = new ArrayList<>();
    private boolean sendersKnown;
    private boolean archives;
    private long started;
    private @Nullable Long deliveredAt;

    private HandoverShutdown(DataDirectory directory) {
        this.directory = directory;
    }

    /// Looks up the WAL senders. If that fails, the shutdown runs to its end.
    static HandoverShutdown prepare(Postgres postgres, DataDirectory directory, Set<String> standbys) {
        HandoverShutdown shutdown = new HandoverShutdown(directory);
        try (Connection connection = postgres.connect(Duration.ofSeconds(1))) {
            Jdbc.pairs(connection, "SELECT pid, application_name FROM pg_catalog.pg_stat_replication")
                    .forEach((pid, name) -> ProcessHandle.of(Long.parseLong(pid))
                            .ifPresent(
                                    (standbys.contains(name) ? shutdown.standbySenders : shutdown.otherSenders)::add));
            shutdown.archives = !Jdbc.setting(connection, "archive_mode").equals("off");
            shutdown.sendersKnown = true;
        } catch (SQLException e) {
            LOG.info("Failed to list the WAL senders; waiting for a complete shutdown: {}", e.getMessage());
        }
        if (shutdown.standbySenders.isEmpty()) {
            // The standbys may be connected under other names.
            shutdown.standbySenders.addAll(shutdown.otherSenders);
            shutdown.otherSenders.clear();
        }
        shutdown.started = System.nanoTime();
        return shutdown;
    }

    /// Whether the remaining processes can be killed. A WAL sender exits once its standby has flushed the
    /// checkpoint.
    boolean isFarEnough() {
        if (!sendersKnown) {
            return false;
        }
        long now = System.nanoTime();
        if (now - started > CLIENT_GRACE.toNanos()) {
            // A sender that is blocked on a full socket needs more than one signal.
            otherSenders.forEach(ProcessHandle::destroy);
        }
        if (deliveredAt == null
                && isCheckpointWritten()
                && standbySenders.stream().noneMatch(ProcessHandle::isAlive)) {
            deliveredAt = now;
        }
        Duration grace = archives || !otherSenders.isEmpty() ? ARCHIVER_GRACE : EXIT_GRACE;
        if (deliveredAt == null || now - deliveredAt <= grace.toNanos()) {
            return false;
        }
        LOG.info("The standbys have the shutdown checkpoint; not waiting for the archiver or other clients");
        return true;
    }

    private boolean isCheckpointWritten() {
        return directory
                .control()
                .filter(file -> file.state() == ControlFile.DbState.SHUTDOWNED)
                .isPresent();
    }
}
