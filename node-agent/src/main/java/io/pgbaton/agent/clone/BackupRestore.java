package io.pgbaton.agent.clone;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.postgres.ControlFile;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Postgres.Outcome;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.contracts.id.SystemId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// Clones from a backup, using the tool that created it. The backup must belong to this cluster and be part of its
/// timeline history.
record BackupRestore(
        BackupTool tool,
        Target target,
        UpstreamQuery.Identity upstream,
        Cloner.Request order,
        PostgresPrograms programs)
        implements CloneMethod {

    /// The tools reset the permissions of their target directory. They therefore get a subdirectory of the copy,
    /// which stays sealed.
    private static final String RESTORE_SUBDIRECTORY = "restored";

    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(5);

    /// The backup and its final location. `createLinks` is false if the agent links `pg_wal` itself or replaces a
    /// server, whose files are still at the destinations of its links.
    record Target(Backup backup, Path dataDirectory, Map<Path, Path> tablespaces, boolean createLinks) {}

    /// Finds the latest backup. Writes nothing.
    static BackupRestore find(AgentConfig.Backups backups, Path dataDirectory, TargetLayout layout, Sources sources)
            throws IOException, SQLException {
        BackupTool tool = BackupTool.of(backups);
        if (findOnPath(tool.program()).isEmpty()) {
            throw new IOException(tool.program() + " is not installed on this host or is not in the agent's PATH:"
                    + " install it, or clone with --from pg_basebackup");
        }
        Backup backup;
        try {
            backup = tool.latest(command -> output(sources.programs(), command));
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(
                    tool.program() + " has no backup of " + tool.description() + " to restore: " + e.getMessage()
                            + "; take a backup, or clone with --from pg_basebackup",
                    e);
        }
        UpstreamQuery.Identity upstream =
                sources.upstreams().identify(sources.order().source().streaming());
        boolean createLinks = layout.wal().isEmpty() && !new DataDirectory(dataDirectory).hasServer();
        BackupRestore found = new BackupRestore(
                tool,
                new Target(backup, dataDirectory, layout.mapping(), createLinks),
                upstream,
                sources.order(),
                sources.programs());
        Optional<String> incompatibility = incompatibility(backup, upstream, found.name());
        if (incompatibility.isPresent()) {
            throw new IOException(incompatibility.get());
        }
        return found;
    }

    /// What [#find] needs to query the backup tool and the upstream.
    record Sources(Cloner.Request order, UpstreamQuery upstreams, PostgresPrograms programs) {}

    private static String output(PostgresPrograms programs, List<String> command) throws IOException {
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        PostgresPrograms.Result result = programs.run(withFullPath(command), QUERY_TIMEOUT, lines::add);
        if (lines.isEmpty()) {
            throw new IOException(result.lastLine());
        }
        return String.join("\n", lines);
    }

    /// Returns why the backup cannot become a standby of this upstream, or empty if it can.
    static Optional<String> incompatibility(Backup backup, UpstreamQuery.Identity upstream, String name) {
        Optional<String> wrongSystem = backup.systemId()
                .filter(id -> !id.equals(upstream.systemId()))
                .map(id -> wrongSystem(id, upstream, name));
        if (wrongSystem.isPresent()) {
            return wrongSystem;
        }
        return upstream.history()
                .divergence(backup.end().timeline(), backup.end().position())
                .map(_ -> name + " ends at " + backup.end().position() + " on timeline "
                        + backup.end().timeline() + ", which is not in the history of the upstream (timeline "
                        + upstream.history().current() + "): take a new backup, or clone with"
                        + " --from pg_basebackup");
    }

    private static String wrongSystem(SystemId id, UpstreamQuery.Identity upstream, String name) {
        return name + " has system identifier " + id + ", but the cluster has " + upstream.systemId()
                + ": point pgbackrest_stanza or barman_server to this cluster's backups, or clone with --from pg_basebackup";
    }

    private String name() {
        return "backup " + target.backup().label() + " of " + tool.program() + "'s " + tool.description();
    }

    @Override
    public List<Path> externalDirectories() {
        return target.backup().tablespaceLocations(target.tablespaces());
    }

    @Override
    public Outcome copyInto(Path copy, Duration timeout) throws IOException {
        Path restoreDirectory = copy.resolve(RESTORE_SUBDIRECTORY);
        Files.createDirectory(restoreDirectory);
        CopySeal.seal(restoreDirectory);
        Optional<List<String>> verification =
                Boolean.TRUE.equals(order.options().verify())
                        ? tool.verifyCommandLine(target.backup())
                        : Optional.empty();
        if (verification.isPresent()) {
            PostgresPrograms.Result verified = programs.run(withFullPath(verification.get()), timeout);
            if (!verified.succeeded()) {
                return Outcome.failed(name() + " failed verification: " + ToolOutput.reason(verified.output()));
            }
        }
        PostgresPrograms.Result result = restore(restoreDirectory, timeout);
        if (!result.succeeded()) {
            return Outcome.failed("failed to restore " + name() + ": " + ToolOutput.reason(result.output()));
        }
        CopySeal.seal(restoreDirectory);
        tool.revertSettings(restoreDirectory);
        Optional<SystemId> found = new DataDirectory(restoreDirectory).control().map(ControlFile::systemId);
        if (!found.equals(Optional.of(upstream.systemId()))) {
            return Outcome.failed(found.map(id -> wrongSystem(id, upstream, name()))
                    .orElse(name() + " contains no control file, so it is not a data directory"));
        }
        moveUp(restoreDirectory, copy);
        return sync(copy, programs, timeout).orElse(Outcome.done("restored " + name()));
    }

    /// Writes the copy and its tablespaces to disk, which not every tool does. Returns the failure, if any.
    static Optional<Outcome> sync(Path copy, PostgresPrograms programs, Duration timeout) {
        PostgresPrograms.Result synced = programs.run(List.of("initdb", "--sync-only", "-D", copy.toString()), timeout);
        return synced.succeeded()
                ? Optional.empty()
                : Optional.of(Outcome.failed("cannot write the copy to disk: " + synced.lastLine()));
    }

    private PostgresPrograms.Result restore(Path restoreDirectory, Duration timeout) {
        List<String> command =
                tool.restoreCommandLine(target.backup(), restoreDirectory, target.tablespaces(), target.createLinks());
        List<Path> filled = new ArrayList<>(externalDirectories());
        filled.add(restoreDirectory);
        try (CopyProgressMeter _ =
                CopyProgressMeter.watch(filled, target.backup().bytes(), order.progress())) {
            return programs.run(withFullPath(command), timeout);
        }
    }

    /// Moves the entries one by one while the copy is sealed. `PG_VERSION` goes last, because it marks a data
    /// directory.
    static void moveUp(Path restoreDirectory, Path copy) throws IOException {
        for (Path entry : DirectoryTrees.entries(restoreDirectory)) {
            if (!entry.endsWith("PG_VERSION")) {
                DirectoryTrees.move(entry, copy.resolve(entry.getFileName()));
            }
        }
        DirectoryTrees.move(restoreDirectory.resolve("PG_VERSION"), copy.resolve("PG_VERSION"));
        DirectoryTrees.delete(restoreDirectory);
    }

    @Override
    public Map<String, String> catchUpSettings() {
        return Map.of("restore_command", tool.restoreCommand(target.dataDirectory()));
    }

    /// Finds third-party programs on `PATH`. `pg_bindir` does not apply to them.
    private static Optional<Path> findOnPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .filter(directory -> directory.startsWith("/"))
                .map(directory -> Path.of(directory, program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /// Returns `command` with the program's full path.
    private static List<String> withFullPath(List<String> command) {
        List<String> full = new ArrayList<>(command);
        findOnPath(command.getFirst()).ifPresent(path -> full.set(0, path.toString()));
        return full;
    }
}
