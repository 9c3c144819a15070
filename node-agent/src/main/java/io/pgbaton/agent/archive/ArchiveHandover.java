package io.pgbaton.agent.archive;

import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.SessionSupplier;
import io.pgbaton.agent.postgres.wal.ArchiveQueue;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes the duty of archiving from a former primary to its successor (rule A1). With `archive_mode = on`, a standby
/// considers all WAL that it receives archived, so PostgreSQL alone would leave a gap. Used only by the control loop.
///
/// The former primary may have archived some files after its last report. An `archive_command` that refuses to
/// overwrite a file would block the archiver on such a duplicate permanently, and its failure looks like an outage.
/// A failing file is therefore deferred, and skipped only if it fails again after a later file was archived.
public final class ArchiveHandover {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveHandover.class);
    private static final long CHECK_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

    /// The control loop is blocked during a comparison with the archive.
    private static final Duration COMPARE_TIMEOUT = Duration.ofSeconds(3);

    /// The archiver tries a file three times before it pauses for a minute.
    private static final int ATTEMPTS = 3;

    private final ServerContext server;
    private final Events events;
    private final ArchiveQueue queue;

    /// The segments that were queued for the promotion in progress.
    private List<String> inherited = List.of();

    /// The file whose failures are being counted, or an empty string.
    private String failing = "";

    private long failuresBefore;
    private long checkedAt = System.nanoTime();

    public ArchiveHandover(ServerContext server, Events events) {
        this.server = server;
        this.events = events;
        this.queue = new ArchiveQueue(server.directory());
    }

    /// Queues `backlog` on a standby whose WAL ends at `end`, before the promotion's checkpoint can recycle
    /// it. Returns the number of segments. A failure is reported and does not prevent the promotion.
    public int takeOver(Connection connection, ArchiveBacklog backlog, Timeline timeline, Lsn end) {
        inherited = List.of();
        try {
            if (archiveMode(connection).equals("on")) {
                inherited = queue.add(backlog, server.directory().history(timeline), end);
            }
        } catch (SQLException | IOException e) {
            reportGap("Failed to queue the WAL that the former primary had not archived, from " + backlog.from()
                    + " onward (" + ServerContext.oneLine(e) + ")");
        }
        return inherited.size() - missing().size();
    }

    /// Called after the promotion, because until then a restartpoint can recycle even queued segments.
    public void reportMissing() {
        List<String> missing = missing();
        inherited = List.of();
        if (!missing.isEmpty()) {
            reportGap("The former primary had not archived the WAL segments " + missing.getFirst() + " to "
                    + missing.getLast() + ", and this node does not have them");
        }
    }

    private List<String> missing() {
        return inherited.stream()
                .filter(name -> !Files.exists(server.directory().wal().resolve(name)))
                .toList();
    }

    /// Called while the agent is idle.
    public void maintain(Observation observation, SessionSupplier session) {
        if (server.observer().archiveBacklog() == null || System.nanoTime() - checkedAt < CHECK_INTERVAL_NANOS) {
            return;
        }
        checkedAt = System.nanoTime();
        try {
            if (observation.streams()) {
                dropBacklog(session.borrow());
            } else if (observation.status() != null && observation.runsAs(Role.PRIMARY)) {
                unblockArchiver(session.borrow());
            }
        } catch (SQLException | IOException e) {
            LOG.debug("Failed to check the archiver's queue: {}", ServerContext.oneLine(e));
        }
    }

    /// The primary has taken over this node's queue. After a later promotion, it would be archived twice.
    private void dropBacklog(Connection connection) throws SQLException, IOException {
        inherited = List.of();
        if (!archiveMode(connection).equals("always")) {
            queue.clear();
        }
    }

    private void unblockArchiver(Connection connection) throws SQLException, IOException {
        ArchiverStatus archiver = ArchiverStatus.query(connection);
        if (archiver.working()) {
            failing = "";
            if (queue.retryDeferred()) {
                wakeArchiver();
            }
            return;
        }
        Optional<ArchiveQueue.Stage> stage = queue.stageOf(archiver.lastFailed());
        if (stage.isEmpty()) {
            failing = "";
        } else if (!archiver.lastFailed().equals(failing) || archiver.failures() < failuresBefore) {
            failing = archiver.lastFailed();
            failuresBefore = archiver.failures() - 1;
            wakeArchiver(); // It may have used up its attempts unobserved.
        } else if (archiver.failures() - failuresBefore >= ATTEMPTS) {
            failuresBefore = archiver.failures();
            if (setAside(connection, archiver, stage.get())) {
                failing = "";
                wakeArchiver();
            }
        }
    }

    /// Returns whether the failing file has left the archiver's queue.
    private boolean setAside(Connection connection, ArchiverStatus archiver, ArchiveQueue.Stage stage)
            throws SQLException, IOException {
        String name = archiver.lastFailed();
        if (new ArchiveReader(server, connection).hasCopyOf(name, COMPARE_TIMEOUT)) {
            LOG.info("Skipping {}, which the former primary has already archived", name);
            queue.skip(name);
        } else if (stage == ArchiveQueue.Stage.RETRIED && !archiver.failedAfterEarlierSegment()) {
            queue.skip(name);
            reportGap("archive_command rejects " + name + " but accepts later files, probably because the former"
                    + " primary had already archived it. The file was skipped so that archiving continues");
        } else if (queue.size() > 1) {
            LOG.info("Deferring {}, for which archive_command fails, until a later file is archived", name);
            queue.defer(name);
        } else {
            return false;
        }
        return true;
    }

    /// On PostgreSQL 13, the archiver continues only with the next full segment or after a minute.
    private void wakeArchiver() {
        server.postgres().reload();
    }

    private static String archiveMode(Connection connection) throws SQLException {
        return Jdbc.setting(connection, "archive_mode");
    }

    private void reportGap(String problem) {
        String details = problem + ". Check the archive, and take a new base backup if WAL is missing.";
        LOG.error("{}", details);
        events.emit(EventKind.ARCHIVE_GAP, Events.Content.failed(details));
    }
}
