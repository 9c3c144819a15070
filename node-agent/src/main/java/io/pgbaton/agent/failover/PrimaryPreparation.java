package io.pgbaton.agent.failover;

import io.pgbaton.agent.archive.ArchiveHandover;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.TargetedRecovery;
import io.pgbaton.agent.settings.SynchronizedStandbySlots;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.sql.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The work around `pg_promote` that keeps replication and archiving intact on the new primary.
public final class PrimaryPreparation {

    private static final Logger LOG = LoggerFactory.getLogger(PrimaryPreparation.class);

    private final ServerContext server;
    private final CommitQuorum commits;
    private final ArchiveHandover archive;
    private final ArchivedTimelines timelines;

    public PrimaryPreparation(ServerContext server, CommitQuorum commits, ArchiveHandover archive) {
        this.server = server;
        this.commits = commits;
        this.archive = archive;
        this.timelines = new ArchivedTimelines(server);
    }

    /// Runs before the promotion, on a standby that streamed WAL up to `received` and fetched the rest up to
    /// `end`. Synchronous replication is configured here so that the very first commit waits as the view
    /// specifies (rule F5). Returns a clause for the promotion event.
    String prepare(Decision.Promote command, ClusterView view, PreopenedSession.Open open, Lsn received, Lsn end)
            throws SQLException, IOException {
        commits.prepareNow(view);
        Timeline timeline = open.status().wal().timeline();
        try {
            new SynchronizedStandbySlots(server).update(open.connection(), view);
        } catch (SQLException | IOException e) {
            LOG.warn("Promoting without updating synchronized_standby_slots: {}", ServerContext.oneLine(e));
        }
        try {
            timelines.reserve(open.connection(), timeline);
        } catch (SQLException | IOException e) {
            LOG.warn("Promoting without checking the archive for timelines: {}", ServerContext.oneLine(e));
        }
        ArchiveBacklog backlog = toArchive(command.unarchived(), received, end);
        int queued = backlog == null ? 0 : archive.takeOver(open.connection(), backlog, timeline, end);
        return queued == 0 ? "" : "; archiving " + queued + " WAL segments in place of the old primary";
    }

    /// Adds the fetched WAL to the backlog. Its segments have no archive status, so a later checkpoint would
    /// queue them anyway, and a duplicate would then block the archiver.
    private static @Nullable ArchiveBacklog toArchive(@Nullable ArchiveBacklog reported, Lsn received, Lsn end) {
        if (received.equals(end) || (reported != null && reported.from().compareTo(received) <= 0)) {
            return reported;
        }
        return new ArchiveBacklog(received, reported == null ? null : reported.history());
    }

    /// Runs once the server is writable. PostgreSQL has deleted `standby.signal` (rule L5).
    void complete() throws IOException {
        server.directory().ensureStandbySignal();
        archive.reportMissing();
        timelines.install();
        new TargetedRecovery(server.directory()).finish();
    }

    /// Runs after every attempt.
    void cleanUp() {
        try {
            timelines.release();
        } catch (IOException e) {
            LOG.warn("Failed to remove a reserved timeline history file: {}", ServerContext.oneLine(e));
        }
    }

    /// Until the first checkpoint, the control file shows the old timeline, and `pg_rewind` on the other nodes
    /// would find nothing to do.
    void checkpointInBackground() {
        Thread.ofPlatform().daemon().name("checkpoint").start(() -> {
            try (Connection connection = server.postgres().connect(Duration.ofMinutes(10))) {
                Sql.execute(connection, "CHECKPOINT");
            } catch (SQLException e) {
                LOG.warn("Failed to run a checkpoint after the promotion: {}", ServerContext.oneLine(e));
            }
        });
    }
}
