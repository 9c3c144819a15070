package io.pgbaton.agent.copy;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.layout.CopySeal;
import io.pgbaton.agent.layout.DirectoryTrees;
import io.pgbaton.agent.layout.TargetLayout;
import io.pgbaton.agent.postgres.Postgres.Outcome;
import io.pgbaton.agent.postgres.files.ControlFile;
import io.pgbaton.agent.postgres.files.DataDirectory;
import io.pgbaton.agent.postgres.process.PostgresPrograms;
import io.pgbaton.agent.postgres.process.ProgramLookup;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.restore.Backup;
import io.pgbaton.agent.restore.BackupTool;
import io.pgbaton.agent.restore.ToolOutput;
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

/// Clones from a backup, using the tool that created it. The backup must belong to this cluster and be part of its
/// timeline history.
record BackupRestore(
        BackupTool tool, Place place, UpstreamQuery.Identity upstream, Copier.Order order, PostgresPrograms programs)
        implements CopyMethod {

    /// The tools reset the permissions of their target directory. They therefore get a subdirectory of the copy,
    /// which stays sealed.
    private static final String INSIDE = "restored";

    private static final Duration ASKING = Duration.ofMinutes(5);

    /// The backup and its final location.
    record Place(Backup backup, Path dataDirectory, Map<Path, Path> tablespaces) {}

    /// Finds the latest backup. Writes nothing.
    static BackupRestore find(AgentConfig.Backups backups, Path dataDirectory, TargetLayout layout, Sources sources)
            throws IOException, SQLException {
        BackupTool tool = BackupTool.of(backups);
        if (ProgramLookup.find(tool.program()).isEmpty()) {
            throw new IOException(tool.program() + " is not installed on this host or is not in the agent's PATH:"
                    + " install it, or clone with --from pg_basebackup");
        }
        Backup backup;
        try {
            backup = tool.latest(command -> output(sources.programs(), command));
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(
                    tool.program() + " has no backup of " + tool.what() + " to restore: " + e.getMessage()
                            + "; take a backup, or clone with --from pg_basebackup",
                    e);
        }
        UpstreamQuery.Identity upstream =
                sources.upstreams().identify(sources.order().source().streaming());
        BackupRestore found = new BackupRestore(
                tool,
                new Place(backup, dataDirectory, layout.mapping()),
                upstream,
                sources.order(),
                sources.programs());
        Optional<String> misfit = misfit(backup, upstream, found.name());
        if (misfit.isPresent()) {
            throw new IOException(misfit.get());
        }
        return found;
    }

    /// What [#find] needs to query the backup tool and the upstream.
    record Sources(Copier.Order order, UpstreamQuery upstreams, PostgresPrograms programs) {}

    private static String output(PostgresPrograms programs, List<String> command) throws IOException {
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        PostgresPrograms.Ended ended = programs.run(ProgramLookup.found(command), ASKING, lines::add);
        if (lines.isEmpty()) {
            throw new IOException(ended.lastLine());
        }
        return String.join("\n", lines);
    }

    /// Returns why the backup cannot become a standby of this upstream, or empty if it can.
    static Optional<String> misfit(Backup backup, UpstreamQuery.Identity upstream, String name) {
        Optional<String> stranger =
                backup.systemId().filter(id -> !id.equals(upstream.systemId())).map(id -> stranger(id, upstream, name));
        if (stranger.isPresent()) {
            return stranger;
        }
        return upstream.history()
                .divergence(backup.end().timeline(), backup.end().position())
                .map(_ -> name + " ends at " + backup.end().position() + " on timeline "
                        + backup.end().timeline() + ", which is not in the history of the upstream (timeline "
                        + upstream.history().current() + "): take a new backup, or clone with"
                        + " --from pg_basebackup");
    }

    private static String stranger(SystemId id, UpstreamQuery.Identity upstream, String name) {
        return name + " has system identifier " + id + ", but the cluster has " + upstream.systemId()
                + ": point pgbackrest_stanza or barman_server to this cluster's backups, or clone with --from pg_basebackup";
    }

    private String name() {
        return "backup " + place.backup().label() + " of " + tool.program() + "'s " + tool.what();
    }

    @Override
    public List<Path> beside() {
        return place.backup().places(place.tablespaces());
    }

    @Override
    public Outcome into(Path copy, Duration patience) throws IOException {
        Path inside = copy.resolve(INSIDE);
        Files.createDirectory(inside);
        CopySeal.close(inside);
        Optional<List<String>> verification =
                Boolean.TRUE.equals(order.options().verify()) ? tool.verification(place.backup()) : Optional.empty();
        if (verification.isPresent()) {
            PostgresPrograms.Ended verified = programs.run(ProgramLookup.found(verification.get()), patience);
            if (!verified.well()) {
                return Outcome.failed(name() + " failed verification: " + ToolOutput.reason(verified.output()));
            }
        }
        PostgresPrograms.Ended ended = restore(inside, patience);
        if (!ended.well()) {
            return Outcome.failed("failed to restore " + name() + ": " + ToolOutput.reason(ended.output()));
        }
        CopySeal.close(inside);
        tool.settle(inside);
        Optional<SystemId> found = new DataDirectory(inside).control().map(ControlFile::systemId);
        if (!found.equals(Optional.of(upstream.systemId()))) {
            return Outcome.failed(found.map(id -> stranger(id, upstream, name()))
                    .orElse(name() + " contains no control file, so it is not a data directory"));
        }
        raise(inside, copy);
        return Outcome.done("restored " + name());
    }

    private PostgresPrograms.Ended restore(Path inside, Duration patience) {
        List<String> command = tool.restoring(place.backup(), inside, place.tablespaces());
        List<Path> filled = new ArrayList<>(beside());
        filled.add(inside);
        try (CopyProgressMeter _ =
                CopyProgressMeter.watch(filled, place.backup().bytes(), order.progress())) {
            return programs.run(ProgramLookup.found(command), patience);
        }
    }

    /// Moves the entries one by one while the copy is sealed. `PG_VERSION` goes last, because it marks a data
    /// directory.
    private static void raise(Path inside, Path copy) throws IOException {
        for (Path entry : DirectoryTrees.entries(inside)) {
            if (!entry.endsWith("PG_VERSION")) {
                DirectoryTrees.move(entry, copy.resolve(entry.getFileName()));
            }
        }
        DirectoryTrees.move(inside.resolve("PG_VERSION"), copy.resolve("PG_VERSION"));
        DirectoryTrees.delete(inside);
    }

    @Override
    public Map<String, String> untilItStreams() {
        return Map.of("restore_command", tool.restoreCommand(place.dataDirectory()));
    }
}
