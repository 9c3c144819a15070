package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.clone.Cloner;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.RejoinRecord.Rebuild;
import io.pgbaton.agent.decide.RepairAttempts;
import io.pgbaton.agent.failover.LineageTracker;
import io.pgbaton.agent.move.MoveScope;
import io.pgbaton.agent.move.ReplicationSettings;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.PreservedFiles;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.request.CloneOptions;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rebuilds the data directory with a rewind or a new base backup. A marker outside the directory prevents a
/// partially rebuilt server from being started.
final class DataDirectoryRebuild {

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectoryRebuild.class);

    /// A copy is idle while the source runs a spread checkpoint or a backup host verifies a backup.
    private static final Duration BACKUP_IDLE_TIMEOUT = Duration.ofHours(2);

    private final ServerContext server;
    private final LineageTracker lineage;
    private final Cloner copier;
    private final PreservedFiles preservedFiles;
    private final UpstreamQuery upstreams;
    private final RejoinAttempts attempts;
    private final RejoinReport report;

    DataDirectoryRebuild(ServerContext server, LineageTracker lineage, RejoinAttempts attempts, RejoinReport report) {
        this.server = server;
        this.lineage = lineage;
        this.copier = cloner(server, () -> false);
        this.preservedFiles =
                new PreservedFiles(server.directory().path(), server.state().path());
        this.upstreams = new UpstreamQuery(Sessions.of(server.config()));
        this.attempts = attempts;
        this.report = report;
    }

    private static Cloner cloner(ServerContext server, BooleanSupplier cancelled) {
        return new Cloner(
                server.config(),
                server.directory(),
                server.state(),
                LocalPostgres.programs(server.config()).whileActive(cancelled));
    }

    /// Rewinds the server, which must be shut down cleanly. `pg_rewind` also copies the source's configuration, so
    /// the local files are restored afterwards.
    Postgres.Outcome rewind(CopySource from, TimelineComparison.Plan plan, MoveScope scope)
            throws IOException, SQLException {
        Conninfo source = from.conninfo();
        preservedFiles.save();
        return whileMarked("rewind", Rebuild.REWIND, source, () -> {
            PgRewind.Result result = new PgRewind(server, from, scope)
                    .run(plan.divergence().orElseThrow(), plan.positions().timeline());
            switch (result.effect()) {
                case REWOUND -> {
                    preservedFiles.restoreInto(server.directory().path());
                    prepare(server.streaming().toFollow(source));
                    preservedFiles.discard();
                }
                case POSTPONED -> {
                    attempts.rewindPostponed();
                    keepUnchanged();
                }
                case INEFFECTIVE -> keepUnchanged();
                case FAILED -> {}
            }
            return new Postgres.Outcome(result.effect() == PgRewind.Effect.REWOUND, result.message());
        });
    }

    /// Allows the server to start again after a rebuild that changed nothing.
    private void keepUnchanged() throws IOException {
        report.changedNothing();
        preservedFiles.discard();
        server.state().markRebuilt();
    }

    /// Replaces the data of the stopped server. The marker has `replace` only if the old data is usable.
    Postgres.Outcome replace(Conninfo source, CloneOptions options, BooleanSupplier cancelled)
            throws IOException, SQLException {
        boolean usable = !server.state().isRebuildIncomplete() && copier.hasOldServer();
        try {
            return backup(source, options.replacing(usable), Rebuild.NONE, cloner(server, cancelled));
        } finally {
            boolean _ = abandonReplacement();
        }
    }

    /// Returns to the old data if a replacement ended before it changed that data. Returns whether it did.
    boolean abandonReplacement() {
        try {
            if (CloneOptions.replacesData(CloneMarker.parse(server.state().rebuildMethod())) && copier.hasOldServer()) {
                keepUnchanged();
                return true;
            }
        } catch (IOException e) {
            LOG.warn("Failed to return to the old data, so this node will be cloned: {}", ServerContext.oneLine(e));
        }
        return false;
    }

    /// A restore from a backup repository does not depend on `source`, so it continues through a failover.
    Postgres.Outcome backup(CopySource source, CloneOptions options, Rebuild purpose) throws IOException, SQLException {
        CloneOptions.Tool tool = Objects.requireNonNullElse(
                options.tool(), server.replication().cloning().tool());
        boolean readsSource = tool == CloneOptions.Tool.PG_BASEBACKUP || tool == CloneOptions.Tool.COMMAND;
        return backup(
                source.conninfo(),
                options.replacing(false),
                purpose,
                readsSource ? cloner(server, source::isObsolete) : copier);
    }

    private Postgres.Outcome backup(Conninfo source, CloneOptions options, Rebuild purpose, Cloner cloner)
            throws IOException, SQLException {
        if (server.replication().slots()) {
            // Create the slot before the copy starts. An existing slot may have lost its WAL.
            upstreams.createSlot(source, server.streaming().slot());
        }
        boolean wasIntact = !preservedFiles.areSaved();
        preservedFiles.save();
        boolean hasPreservedFiles = preservedFiles.areSaved();
        Progress progress = new Progress();
        RepairAttempts before = attempts.tried();
        return whileMarked(CloneMarker.format(options), purpose, source, () -> {
            Postgres.Outcome copied = cloner.run(
                    new Cloner.Request(
                            new Cloner.Source(source, server.streaming().forBackup(source)),
                            options,
                            preservedFiles,
                            progress::reached),
                    BACKUP_IDLE_TIMEOUT);
            if (copied.done()) {
                attempts.cloned(before);
                ensureSlot(source);
                prepare(server.streaming().toFollow(source));
                if (!hasPreservedFiles) {
                    server.postgres().configure(ReplicationSettings.undelayed());
                }
            }
            if (!copied.done()) {
                attempts.cloneFailed(progress.started, copied.message());
            }
            if (copied.done() || wasIntact) {
                // Otherwise the saved files are the only remaining copy.
                preservedFiles.discard();
            }
            return copied;
        });
    }

    /// Recreates the slot if needed. A long copy may have produced more WAL than a slot is allowed to retain.
    private void ensureSlot(Conninfo source) {
        if (!server.replication().slots()) {
            return;
        }
        try {
            upstreams.createSlot(source, server.streaming().slot());
        } catch (SQLException e) {
            LOG.warn("Failed to check or recreate the replication slot: {}", ServerContext.oneLine(e));
        }
    }

    /// Returns why `source` cannot be cloned to this node, or empty if it can. Checked before anything is stopped
    /// or changed.
    Optional<String> obstacle(Conninfo source) throws SQLException, IOException {
        Optional<String> ownFiles = preservedFilesObstacle();
        return ownFiles.isPresent() ? ownFiles : copier.obstacle(source);
    }

    /// Returns why the node's own files cannot be saved before a rewind, or empty if they can.
    Optional<String> preservedFilesObstacle() {
        return preservedFiles.problem();
    }

    /// Clones with the options of the interrupted clone, if any. Otherwise restores from the configured backups,
    /// and falls back to `pg_basebackup` if that fails.
    Postgres.Outcome backup(CopySource source, Rebuild purpose) throws IOException, SQLException {
        CloneOptions requested = CloneMarker.parse(server.state().rebuildMethod());
        Postgres.Outcome copied = backup(source, requested, purpose);
        boolean canFallBack =
                requested.tool() == null && server.replication().cloning().tool() != CloneOptions.Tool.PG_BASEBACKUP;
        if (copied.done() || !canFallBack) {
            return copied;
        }
        LOG.warn("Failed to restore from a backup, falling back to pg_basebackup: {}", copied.message());
        return backup(source, requested.by(CloneOptions.Tool.PG_BASEBACKUP), purpose);
    }

    /// Cleans up after an agent that stopped during a rebuild. A partial copy is removed, and a complete one is
    /// moved into place. Returns true if a complete copy was installed.
    boolean cleanUp() {
        try {
            if (!server.state().isRebuildIncomplete()) {
                preservedFiles.discard();
                return false;
            }
            Cloner.Leftover found = copier.recoverInterrupted();
            if (found == Cloner.Leftover.COMPLETE) {
                server.state().markReplaced();
                lineage.forget();
                preservedFiles.discard();
                server.state().markRebuilt();
                return true;
            }
            if (found == Cloner.Leftover.PARTIAL) {
                LOG.info("Removed a partial copy left by a previous agent process");
            }
        } catch (IOException e) {
            LOG.warn("Failed to remove a partial copy left by a previous agent process: {}", ServerContext.oneLine(e));
        }
        return false;
    }

    private void prepare(Map<String, String> following) throws IOException, SQLException {
        server.directory().ensureStandbySignal();
        server.postgres().configure(following);
        if (server.replication().applyDelay().isPresent()) {
            server.postgres().configure(ReplicationSettings.undelayed());
        }
    }

    private interface Work {
        Postgres.Outcome run() throws IOException, SQLException;
    }

    private Postgres.Outcome whileMarked(String how, Rebuild purpose, Conninfo source, Work work)
            throws IOException, SQLException {
        server.observer().rebuilding(true);
        try {
            server.state().markRebuilding(how);
            report.started(purpose);
            Postgres.Outcome outcome = work.run();
            if (outcome.done()) {
                server.state().markReplaced();
                lineage.forget();
                server.state().markRebuilt();
            }
            return CertificateAdvice.addTo(outcome, source, server.directory().version());
        } finally {
            server.observer().rebuilding(false);
        }
    }

    /// Reports progress in every heartbeat, and logs it every 10 percent.
    private final class Progress {
        private int lastLoggedDecile = -1;
        private volatile boolean started;

        void reached(Copying now) {
            if (!started && now.copiedBytes() > 0) {
                started = true;
                attempts.cloning();
            }
            server.observer().copying(now);
            if (now.percent() / 10 > lastLoggedDecile) {
                lastLoggedDecile = now.percent() / 10;
                LOG.info(
                        "Clone progress: {} %, {} of {} MB, {} MB/s",
                        now.percent(), now.copiedBytes() >> 20, now.totalBytes() >> 20, now.bytesPerSecond() >> 20);
            }
        }
    }
}
