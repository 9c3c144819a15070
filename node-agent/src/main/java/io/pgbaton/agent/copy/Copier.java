package io.pgbaton.agent.copy;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.disk.StateDirectory;
import io.pgbaton.agent.layout.CopySeal;
import io.pgbaton.agent.layout.CopySite;
import io.pgbaton.agent.layout.DiskSpace;
import io.pgbaton.agent.layout.ExistingLayout;
import io.pgbaton.agent.layout.ExternalDirectories;
import io.pgbaton.agent.layout.TargetDirectory;
import io.pgbaton.agent.layout.TargetLayout;
import io.pgbaton.agent.postgres.Postgres.Outcome;
import io.pgbaton.agent.postgres.files.DataDirectory;
import io.pgbaton.agent.postgres.files.PreservedFiles;
import io.pgbaton.agent.postgres.process.PostgresPrograms;
import io.pgbaton.agent.postgres.process.ShellWords;
import io.pgbaton.agent.postgres.session.Sessions;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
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
public final class Copier {

    private final AgentConfig.Cloning cloning;
    private final StateDirectory state;
    private final DataDirectory directory;
    private final PostgresPrograms programs;
    private final Sessions sessions;
    private final SourceFiles files;
    private final ExternalDirectories externalDirectories;

    public Copier(AgentConfig config, DataDirectory directory, StateDirectory state, PostgresPrograms programs) {
        this.cloning = config.server().replication().cloning();
        this.state = state;
        this.directory = directory;
        this.programs = programs;
        this.sessions = Sessions.of(config);
        this.files = new SourceFiles(sessions);
        this.externalDirectories = new ExternalDirectories(config.local().stateDirectory());
    }

    /// The source, the options, the files to preserve from the old directory, and the progress listener.
    public record Order(Source source, CloneOptions options, PreservedFiles kept, Consumer<Copying> progress) {}

    /// The source server's connection strings for queries and for streaming.
    public record Source(Conninfo server, Conninfo streaming) {}

    /// Replaces the data directory with a copy. Nothing is replaced until the copy is complete.
    public Outcome take(Order order, Duration patience) {
        try {
            CopySite site = CopySite.of(directory.path());
            if (!directory.isEmpty() && !directory.hasServer() && !isHalfCopy(directory)) {
                return Outcome.failed(directory.path() + " is neither empty nor a PostgreSQL data directory: empty it first");
            }
            OrphanedPrograms.end(site.copy());
            Optional<String> obstacle = obstacle(order.source().server());
            if (obstacle.isPresent()) {
                return Outcome.failed(obstacle.get());
            }
            Optional<ExternalConfiguration> external = externalFiles(order);
            state.caughtUp();
            TargetLayout layout = layout(files.spaces(order.source().server()));
            CopyMethod method = method(order, layout);
            layout.prepare();
            externalDirectories.begin(method.beside());
            site.prepare();
            Outcome made;
            try {
                made = method.into(site.copy(), patience);
                if (!made.done()) {
                    discard(site);
                    return made;
                }
                complete(site, order, external, method, layout);
            } catch (IOException | UncheckedIOException e) {
                // Otherwise the next attempt might run out of disk space.
                discard(site);
                throw e;
            }
            CopySeal.open(site.copy());
            site.putInPlace();
            return made;
        } catch (SQLException e) {
            return Outcome.failed("cannot query the source server's files and tablespaces: " + e.getMessage());
        } catch (IOException | UncheckedIOException e) {
            return Outcome.failed("cannot create the copy: " + e.getMessage());
        }
    }

    private void discard(CopySite site) throws IOException {
        // pg_basebackup's WAL streaming child outlives a killed parent, as does Barman's rsync.
        OrphanedPrograms.end(site.copy());
        site.clear();
        externalDirectories.clear();
    }

    private void complete(
            CopySite site,
            Order order,
            Optional<ExternalConfiguration> external,
            CopyMethod method,
            TargetLayout layout)
            throws IOException {
        if (external.isPresent()) {
            external.get().writeBeside(site.copy(), directory.path());
        }
        order.kept().putInto(site.copy());
        DataDirectory copy = new DataDirectory(site.copy());
        copy.keepStandbySignal();
        lend(copy, method.untilItStreams());
        settle(layout, site);
        externalDirectories.done();
    }

    /// From this point on, the old server cannot be started.
    private void settle(TargetLayout layout, CopySite site) throws IOException {
        if (directory.hasServer() && layout.all().stream().anyMatch(TargetDirectory::occupied)) {
            CopySeal.close(directory.path());
        }
        layout.settle(site.copy());
    }

    private TargetLayout layout(SourceFiles.Spaces spaces) throws IOException {
        ExistingLayout old = directory.hasServer() ? ExistingLayout.of(directory.path()) : ExistingLayout.NONE;
        Optional<Path> waldir = BaseBackupCommand.waldir(ShellWords.split(cloning.baseBackupOptions()));
        return TargetLayout.plan(spaces.places(), cloning.tablespaces(), waldir, old);
    }

    /// Returns why a copy of `source` does not fit on this host, or empty if it fits or the sizes are unknown.
    public Optional<String> obstacle(Conninfo source) throws SQLException, IOException {
        SourceFiles.Spaces spaces = files.spaces(source);
        TargetLayout layout = layout(spaces);
        Map<Path, Long> bytes = new LinkedHashMap<>();
        spaces.bytes().forEach((oid, size) -> {
            Path place = spaces.places().get(oid);
            TargetDirectory home = place == null ? null : layout.tablespaces().get(place);
            bytes.merge(home == null ? directory.path() : home.place(), size, Long::sum);
        });
        layout.wal().ifPresent(home -> bytes.merge(home.place(), 0L, Long::sum));
        return DiskSpace.lacking(bytes);
    }

    private Optional<ExternalConfiguration> externalFiles(Order order) throws SQLException {
        CloneOptions.ExternalFiles where = order.options().externalFiles();
        return where == null
                ? Optional.empty()
                : Optional.of(new ExternalConfiguration(
                        files.configuration(order.source().server()), where));
    }

    /// Returns the requested method, or the configured one by default.
    private CopyMethod method(Order order, TargetLayout layout) throws IOException, SQLException {
        CloneOptions.Tool configured =
                cloning.backups().map(AgentConfig.Backups::tool).orElse(CloneOptions.Tool.PG_BASEBACKUP);
        CloneOptions.Tool wanted = Objects.requireNonNullElse(order.options().tool(), configured);
        if (wanted == CloneOptions.Tool.PG_BASEBACKUP) {
            BaseBackupCommand backup =
                    new BaseBackupCommand(order, ShellWords.split(cloning.baseBackupOptions()), layout);
            return new BaseBackupCopy(backup, files.settings(), programs);
        }
        if (wanted != configured) {
            throw new IOException("agent.conf has no backup configuration for " + wanted.program() + ": set "
                    + (wanted == CloneOptions.Tool.BARMAN ? "barman_server" : "pgbackrest_stanza")
                    + ", or clone with --from " + configured.program());
        }
        return BackupRestore.find(
                cloning.backups().orElseThrow(),
                directory.path(),
                layout,
                new BackupRestore.Sources(order, new UpstreamQuery(sessions), programs));
    }

    /// Keeps an existing `restore_command`, which was set deliberately and reaches the same WAL.
    private void lend(DataDirectory copy, Map<String, String> settings) throws IOException {
        if (!settings.isEmpty()
                && copy.autoConf().get("restore_command").orElse("").isEmpty()) {
            state.catchingUp();
            copy.autoConf().set(settings);
        }
    }

    /// What an agent that stopped during a clone left behind.
    public enum Found {
        NOTHING,
        HALF,
        WHOLE
    }

    /// Removes a partial copy, or moves a complete one into place.
    public Found finish() throws IOException {
        CopySite site = CopySite.of(directory.path());
        OrphanedPrograms.end(site.copy());
        if (site.isWhole()) {
            site.putInPlace();
            return Found.WHOLE;
        }
        boolean half = Files.exists(site.copy());
        site.clear();
        externalDirectories.clear();
        return half ? Found.HALF : Found.NOTHING;
    }

    /// Returns whether the directory contains the working directories of an interrupted clone.
    public static boolean isHalfCopy(DataDirectory directory) {
        return directory.path().resolve(CopySite.COPY).toFile().isDirectory()
                || directory.path().resolve(CopySite.REPLACED).toFile().isDirectory();
    }
}
