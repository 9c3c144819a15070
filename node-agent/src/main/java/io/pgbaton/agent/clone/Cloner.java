package io.pgbaton.agent.clone;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Postgres.Outcome;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.PreservedFiles;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.ShellWords;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.state.FileErrors;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.request.CloneOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// Fills the data directory from another server or from a backup. An incomplete directory is never in a place where
/// it could be started.
public final class Cloner {

    private final AgentConfig.Cloning cloning;
    private final StateDirectory state;
    private final DataDirectory directory;
    private final PostgresPrograms programs;
    private final Sessions sessions;
    private final SourceFiles files;
    private final ExternalDirectories externalDirectories;

    public Cloner(AgentConfig config, DataDirectory directory, StateDirectory state, PostgresPrograms programs) {
        this.cloning = config.server().replication().cloning();
        this.state = state;
        this.directory = directory;
        this.programs = programs;
        this.sessions = Sessions.of(config);
        this.files = new SourceFiles(sessions);
        this.externalDirectories = new ExternalDirectories(config.local().stateDirectory());
    }

    /// The source, the options, the files to preserve from the old directory, and the progress listener.
    public record Request(Source source, CloneOptions options, PreservedFiles preserved, Consumer<Copying> progress) {}

    /// The source server's connection strings for queries and for streaming.
    public record Source(Conninfo server, Conninfo streaming) {}

    /// Replaces the data directory with a copy. Nothing is replaced until the copy is complete.
    public Outcome run(Request request, Duration timeout) {
        try {
            StagingArea site = StagingArea.of(directory.path());
            if (!directory.isEmpty() && !directory.hasServer() && !isPartialCopy(directory)) {
                return Outcome.failed(
                        directory.path() + " is neither empty nor a PostgreSQL data directory: empty it first");
            }
            OrphanedPrograms.kill(site.copy());
            Optional<String> obstacle = obstacle(request.source().server());
            if (obstacle.isPresent()) {
                return Outcome.failed(obstacle.get());
            }
            Optional<ExternalConfiguration> external = externalFiles(request);
            state.markCaughtUp();
            TargetLayout layout = layout(files.tablespaces(request.source().server()));
            CloneMethod method = method(request, layout);
            layout.prepare();
            externalDirectories.begin(method.externalDirectories());
            site.prepare();
            Outcome outcome;
            try {
                outcome = method.copyInto(site.copy(), timeout);
                if (!outcome.done()) {
                    discard(site);
                    return outcome;
                }
                complete(site, request, external, method, layout);
            } catch (IOException | UncheckedIOException e) {
                // Otherwise the next attempt might run out of disk space.
                discard(site);
                throw e;
            }
            CopySeal.unseal(site.copy());
            site.install();
            return outcome;
        } catch (SQLException e) {
            return Outcome.failed("cannot query the source server's files and tablespaces: " + e.getMessage());
        } catch (IOException | UncheckedIOException e) {
            return Outcome.failed("cannot create the copy: " + FileErrors.describe(e));
        }
    }

    private void discard(StagingArea site) throws IOException {
        // pg_basebackup's WAL streaming child outlives a killed parent, as does Barman's rsync.
        OrphanedPrograms.kill(site.copy());
        site.clear();
        externalDirectories.clear();
    }

    private void complete(
            StagingArea site,
            Request request,
            Optional<ExternalConfiguration> external,
            CloneMethod method,
            TargetLayout layout)
            throws IOException {
        if (external.isPresent()) {
            external.get().write(site.copy(), directory.path());
        }
        request.preserved().restoreInto(site.copy());
        DataDirectory copy = new DataDirectory(site.copy());
        copy.ensureStandbySignal();
        setRestoreCommand(copy, method.catchUpSettings());
        installExternalDirectories(layout, site);
        externalDirectories.done();
    }

    /// From this point on, the old server cannot be started.
    private void installExternalDirectories(TargetLayout layout, StagingArea site) throws IOException {
        if (directory.hasServer() && layout.all().stream().anyMatch(TargetDirectory::occupied)) {
            CopySeal.seal(directory.path());
        }
        layout.install(site.copy());
    }

    private TargetLayout layout(SourceFiles.Tablespaces spaces) throws IOException {
        ExistingLayout old = directory.hasServer() ? ExistingLayout.of(directory.path()) : ExistingLayout.NONE;
        Optional<Path> waldir = BaseBackupCommand.waldir(ShellWords.split(cloning.baseBackupOptions()));
        return TargetLayout.plan(spaces.locations(), cloning.tablespaces(), waldir, old);
    }

    /// Returns why a copy of `source` does not fit on this host, or empty if it fits or the sizes are unknown.
    public Optional<String> obstacle(Conninfo source) throws SQLException, IOException {
        SourceFiles.Tablespaces spaces = files.tablespaces(source);
        TargetLayout layout = layout(spaces);
        Map<Path, Long> bytes = new LinkedHashMap<>();
        spaces.bytes().forEach((oid, size) -> {
            Path location = spaces.locations().get(oid);
            TargetDirectory target =
                    location == null ? null : layout.tablespaces().get(location);
            bytes.merge(target == null ? directory.path() : target.location(), size, Long::sum);
        });
        layout.wal().ifPresent(target -> bytes.merge(target.location(), 0L, Long::sum));
        return DiskSpace.shortage(bytes);
    }

    private Optional<ExternalConfiguration> externalFiles(Request request) throws SQLException {
        CloneOptions.ExternalFiles where = request.options().externalFiles();
        return where == null
                ? Optional.empty()
                : Optional.of(new ExternalConfiguration(
                        files.configuration(request.source().server()), where));
    }

    /// Returns the requested method, or the configured one by default.
    private CloneMethod method(Request request, TargetLayout layout) throws IOException, SQLException {
        CloneOptions.Tool configured =
                cloning.backups().map(AgentConfig.Backups::tool).orElse(CloneOptions.Tool.PG_BASEBACKUP);
        CloneOptions.Tool requested =
                Objects.requireNonNullElse(request.options().tool(), cloning.tool());
        if (requested == CloneOptions.Tool.COMMAND) {
            AgentConfig.CloneCommand command =
                    cloning.command().orElseThrow(() -> new IOException("agent.conf has no clone_command"));
            if (!layout.tablespaces().isEmpty()) {
                throw new IOException(
                        "clone_command could overwrite the tablespaces before the copy is complete: clone with --from pg_basebackup");
            }
            return new CommandCopy(
                    command,
                    request,
                    new UpstreamQuery(sessions).identify(request.source().streaming()),
                    programs);
        }
        if (requested == CloneOptions.Tool.PG_BASEBACKUP) {
            BaseBackupCommand backup =
                    new BaseBackupCommand(request, ShellWords.split(cloning.baseBackupOptions()), layout);
            return new BaseBackupCopy(backup, files.settings(), programs);
        }
        if (requested != configured) {
            throw new IOException("agent.conf has no backup configuration for " + requested.program() + ": set "
                    + (requested == CloneOptions.Tool.BARMAN ? "barman_server" : "pgbackrest_stanza")
                    + ", or clone with --from " + configured.program());
        }
        return BackupRestore.find(
                cloning.backups().orElseThrow(),
                directory.path(),
                layout,
                new BackupRestore.Sources(request, new UpstreamQuery(sessions), programs));
    }

    /// Keeps an existing `restore_command`, which was set deliberately and reaches the same WAL.
    private void setRestoreCommand(DataDirectory copy, Map<String, String> settings) throws IOException {
        if (!settings.isEmpty()
                && copy.autoConf().get("restore_command").orElse("").isEmpty()) {
            state.markCatchingUp();
            copy.autoConf().set(settings);
        }
    }

    /// Whether the data directory has a server that has run here, and of which no clone has replaced any part.
    public boolean hasOldServer() throws IOException {
        return directory.hasServer()
                && directory.lastLocalTimeline().isPresent()
                && !CopySeal.isSealed(directory.path());
    }

    /// What an agent that stopped during a clone left behind.
    public enum Leftover {
        NOTHING,
        PARTIAL,
        COMPLETE
    }

    /// Removes a partial copy, or moves a complete one into place.
    public Leftover recoverInterrupted() throws IOException {
        StagingArea site = StagingArea.of(directory.path());
        OrphanedPrograms.kill(site.copy());
        if (site.isComplete()) {
            site.install();
            return Leftover.COMPLETE;
        }
        boolean partial = Files.exists(site.copy());
        site.clear();
        externalDirectories.clear();
        return partial ? Leftover.PARTIAL : Leftover.NOTHING;
    }

    /// Returns whether the directory contains the working directories of an interrupted clone.
    public static boolean isPartialCopy(DataDirectory directory) {
        return directory.path().resolve(StagingArea.COPY).toFile().isDirectory()
                || directory.path().resolve(StagingArea.REPLACED).toFile().isDirectory();
    }
}
