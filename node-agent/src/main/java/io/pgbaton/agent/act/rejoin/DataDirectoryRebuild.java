package io.pgbaton.agent.act.rejoin;

import io.pgbaton.agent.act.context.LineageTracker;
import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.act.upkeep.ReplicationSettings;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.copy.Copier;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.files.PreservedFiles;
import io.pgbaton.agent.postgres.session.Sessions;
import io.pgbaton.agent.postgres.wal.RewindEffect;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.remedy.RejoinRecord.Rebuild;
import io.pgbaton.agent.remedy.TriedRemedies;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.request.CloneOptions;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rebuilds the data directory with a rewind or a new base backup. A marker outside the directory prevents a
/// partially rebuilt server from being started.
final class DataDirectoryRebuild {

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectoryRebuild.class);
    private static final Duration REWIND = Duration.ofHours(1);
    private static final Duration BACKUP = Duration.ofDays(2);

    private final ServerContext server;
    private final ReplicationSettings replicationSettings;
    private final LineageTracker lineage;
    private final Copier copier;
    private final RewindEffect effects;
    private final PreservedFiles own;
    private final UpstreamQuery upstreams;
    private final RejoinAttempts trials;
    private final RejoinReport report;

    DataDirectoryRebuild(
            ServerContext server,
            ReplicationSettings replicationSettings,
            LineageTracker lineage,
            RejoinAttempts trials,
            RejoinReport report) {
        this.server = server;
        this.replicationSettings = replicationSettings;
        this.lineage = lineage;
        this.copier = new Copier(
                server.config(), server.directory(), server.state(), LocalPostgres.programs(server.config()));
        this.effects = new RewindEffect(LocalPostgres.programs(server.config()), server.directory());
        this.own = new PreservedFiles(server.directory().path(), server.state().path());
        this.upstreams = new UpstreamQuery(Sessions.of(server.config()));
        this.trials = trials;
        this.report = report;
    }

    /// Rewinds the server, which must be shut down cleanly. `pg_rewind` also copies the source's configuration, so
    /// the local files are restored afterwards. A rewind that changes nothing is a failure regardless of its exit
    /// status, and leaves the server intact.
    Postgres.Outcome rewind(Conninfo source, Timeline timeline) throws IOException, SQLException {
        own.keep();
        return whileMarked("rewind", Rebuild.REWIND, () -> {
            Postgres.Outcome rewound = server.postgres().rewind(source, REWIND);
            if (rewound.done() && !effects.ofRewind()) {
                report.changedNothing();
                own.forget();
                server.state().rebuilt();
                return Postgres.Outcome.failed("pg_rewind changed nothing (" + rewound.words() + ")");
            }
            if (rewound.done() && !effects.leadsTo(timeline)) {
                return Postgres.Outcome.failed("pg_rewind did not rewind to timeline " + timeline);
            }
            if (rewound.done()) {
                own.putInto(server.directory().path());
                prepare(replicationSettings.following(source));
                own.forget();
            }
            return rewound;
        });
    }

    Postgres.Outcome backup(Conninfo source, CloneOptions options, Rebuild purpose) throws IOException, SQLException {
        if (server.config().server().replication().slots()) {
            // Create the slot before the copy starts. An existing slot may have lost its WAL.
            upstreams.createSlot(source, replicationSettings.slot());
        }
        boolean whole = !own.areKept();
        own.keep();
        boolean again = own.areKept();
        Progress progress = new Progress();
        TriedRemedies before = trials.tried();
        return whileMarked(CloneMarker.written(options), purpose, () -> {
            Postgres.Outcome copied = copier.take(
                    new Copier.Order(
                            new Copier.Source(source, replicationSettings.forBackup(source)),
                            options,
                            own,
                            progress::reached),
                    BACKUP);
            if (copied.done()) {
                trials.cloned(before);
                keepSlot(source);
                prepare(replicationSettings.following(source));
                if (!again) {
                    server.postgres().configure(ReplicationSettings.undelayed());
                }
            }
            if (!copied.done()) {
                trials.broken(progress.begun, copied.words());
            }
            if (copied.done() || whole) {
                // Otherwise the saved files are the only remaining copy.
                own.forget();
            }
            return copied;
        });
    }

    /// Recreates the slot if needed. A long copy may have produced more WAL than a slot is allowed to retain.
    private void keepSlot(Conninfo source) {
        if (!server.config().server().replication().slots()) {
            return;
        }
        try {
            upstreams.createSlot(source, replicationSettings.slot());
        } catch (SQLException e) {
            LOG.warn("Failed to check or recreate the replication slot: {}", ServerContext.oneLine(e));
        }
    }

    /// Returns why `source` cannot be cloned to this node, or empty if it can. Checked before anything is stopped
    /// or changed.
    Optional<String> obstacle(Conninfo source) throws SQLException, IOException {
        Optional<String> ownFiles = tooMuchOfItsOwn();
        return ownFiles.isPresent() ? ownFiles : copier.obstacle(source);
    }

    /// Returns why the node's own files cannot be saved before a rewind, or empty if they can.
    Optional<String> tooMuchOfItsOwn() {
        return own.obstacle();
    }

    /// Clones with the options of the interrupted clone, if any. Otherwise restores from the configured backups,
    /// and falls back to `pg_basebackup` if that fails.
    Postgres.Outcome backup(Conninfo source, Rebuild purpose) throws IOException, SQLException {
        CloneOptions asked = CloneMarker.read(server.state().rebuildingHow());
        Postgres.Outcome copied = backup(source, asked, purpose);
        boolean another = asked.tool() == null
                && server.config().server().replication().cloning().backups().isPresent();
        if (copied.done() || !another) {
            return copied;
        }
        LOG.warn("Failed to restore from a backup, falling back to pg_basebackup: {}", copied.words());
        return backup(source, asked.by(CloneOptions.Tool.PG_BASEBACKUP), purpose);
    }

    /// Cleans up after an agent that stopped during a rebuild. A partial copy is removed, and a complete one is
    /// moved into place. Returns true if a complete copy was installed.
    boolean cleanUp() {
        try {
            if (!server.state().halfRebuilt()) {
                own.forget();
                return false;
            }
            Copier.Found found = copier.finish();
            if (found == Copier.Found.WHOLE) {
                own.forget();
                server.state().rebuilt();
                return true;
            }
            if (found == Copier.Found.HALF) {
                LOG.info("Removed a partial copy left by a previous agent process");
            }
        } catch (IOException e) {
            LOG.warn("Failed to remove a partial copy left by a previous agent process: {}", ServerContext.oneLine(e));
        }
        return false;
    }

    private void prepare(Map<String, String> following) throws IOException, SQLException {
        server.directory().keepStandbySignal();
        server.postgres().configure(replicationSettings.always());
        server.postgres().configure(following);
        if (!replicationSettings.delayed().isEmpty()) {
            server.postgres().configure(ReplicationSettings.undelayed());
        }
    }

    private interface Work {
        Postgres.Outcome run() throws IOException, SQLException;
    }

    private Postgres.Outcome whileMarked(String how, Rebuild purpose, Work work) throws IOException, SQLException {
        server.observer().rebuilding(true);
        try {
            server.state().rebuilding(how);
            report.started(purpose);
            lineage.forget();
            Postgres.Outcome outcome = work.run();
            if (outcome.done()) {
                server.state().rebuilt();
            }
            return outcome;
        } finally {
            server.observer().rebuilding(false);
        }
    }

    /// Reports progress in every heartbeat, and logs it every 10 percent.
    private final class Progress {
        private int said = -1;
        private volatile boolean begun;

        void reached(Copying now) {
            if (!begun && now.copiedBytes() > 0) {
                begun = true;
                trials.cloning();
            }
            server.observer().copying(now);
            if (now.percent() / 10 > said) {
                said = now.percent() / 10;
                LOG.info(
                        "Clone progress: {} %, {} of {} MB, {} MB/s",
                        now.percent(), now.copiedBytes() >> 20, now.totalBytes() >> 20, now.bytesPerSecond() >> 20);
            }
        }
    }
}
