package io.pgbaton.agent.action;

import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.SettingQuery;
import io.pgbaton.agent.postgres.wal.ArchiveQueue;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes the duty of archiving from a former primary to its successor (rule A1). With `archive_mode = on`, a standby
/// considers all WAL that it receives archived, so PostgreSQL alone would leave a gap. Used only by the control loop.
public final class ArchiveHandover {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveHandover.class);
    private static final long CHECK_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

    /// The archiver tries a segment three times before it pauses for a minute.
    private static final int ATTEMPTS = 3;

    /// More than a primary archives between two heartbeats.
    private static final int MAX_DUPLICATES = 8;

    private final ServerContext server;
    private final Events events;
    private final ArchiveQueue queue;

    /// The first queued segments, which the former primary may have archived after its last report.
    private final Deque<String> possibleDuplicates = new ArrayDeque<>();

    private @Nullable Long failuresBefore;
    private long checkedAt = System.nanoTime();

    public ArchiveHandover(ServerContext server, Events events) {
        this.server = server;
        this.events = events;
        this.queue = new ArchiveQueue(server.directory());
    }

    /// Queues `backlog` on a standby whose WAL ends at `end`, before the promotion's checkpoint can recycle it.
    /// Returns the number of queued segments. A failure is reported and does not prevent the promotion.
    public int takeOver(Connection connection, ArchiveBacklog backlog, Timeline timeline, Lsn end) {
        try {
            if (!archiveMode(connection).equals("on")) {
                return 0;
            }
            ArchiveQueue.Queued queued = queue.add(backlog, server.directory().history(timeline), end);
            possibleDuplicates.clear();
            failuresBefore = null;
            queued.segments().stream().limit(MAX_DUPLICATES).forEach(possibleDuplicates::add);
            if (!queued.missing().isEmpty()) {
                reportGap("The former primary had not archived the WAL segments "
                        + queued.missing().getFirst() + " to "
                        + queued.missing().getLast() + ", and this node no longer has them");
            }
            return queued.segments().size();
        } catch (SQLException | IOException e) {
            reportGap("Failed to queue the WAL that the former primary had not archived, from " + backlog.from()
                    + " onward (" + ServerContext.oneLine(e) + ")");
            return 0;
        }
    }

    /// Called while the agent is idle.
    public void maintain(Observation observation, InheritedSettingsRepair.SessionSupplier session) {
        if (System.nanoTime() - checkedAt < CHECK_INTERVAL_NANOS) {
            return;
        }
        checkedAt = System.nanoTime();
        try {
            ServerStatus status = observation.status();
            if (observation.streams() && server.observer().archiveBacklog() != null) {
                dropBacklog(session.borrow());
            } else if (status != null && observation.runsAs(Role.PRIMARY) && !possibleDuplicates.isEmpty()) {
                skipDuplicate(session.borrow(), status.wal().timeline());
            }
        } catch (SQLException | IOException e) {
            LOG.debug("Failed to check the archiver's queue: {}", ServerContext.oneLine(e));
        }
    }

    /// The primary has taken over this node's queue. After a later promotion, it would be archived twice.
    private void dropBacklog(Connection connection) throws SQLException, IOException {
        if (!archiveMode(connection).equals("always")) {
            queue.clear();
        }
    }

    /// An `archive_command` that refuses to overwrite a file would block the archiver on a duplicate permanently.
    /// The archive is known to work once it has accepted this timeline's history file.
    private void skipDuplicate(Connection connection, Timeline timeline) throws SQLException, IOException {
        String segment = possibleDuplicates.getFirst();
        if (!queue.isWaiting(segment)) {
            possibleDuplicates.clear(); // Segments are archived in order.
            return;
        }
        if (!queue.isArchived(DataDirectory.historyFile(timeline)) || failuresOn(connection, segment) < ATTEMPTS) {
            return;
        }
        queue.skip(possibleDuplicates.removeFirst());
        failuresBefore = null;
        server.postgres().reload(); // Wakes the archiver.
        reportGap(
                "archive_command rejects WAL segment " + segment
                        + ", probably because the former primary had already archived it. The segment was skipped so that archiving continues");
    }

    private long failuresOn(Connection connection, String segment) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT last_failed_wal, failed_count FROM pg_catalog.pg_stat_archiver")) {
            if (!row.next() || !segment.equals(row.getString(1))) {
                return 0;
            }
            long before = Objects.requireNonNullElse(failuresBefore, row.getLong(2) - 1);
            failuresBefore = before;
            return row.getLong(2) - before;
        }
    }

    private static String archiveMode(Connection connection) throws SQLException {
        return SettingQuery.current(connection, "archive_mode");
    }

    private void reportGap(String problem) {
        String details = problem + ". Check the archive, and take a new base backup if WAL is missing.";
        LOG.error("{}", details);
        events.emit(EventKind.ARCHIVE_GAP, Events.Content.failed(details));
    }
}
