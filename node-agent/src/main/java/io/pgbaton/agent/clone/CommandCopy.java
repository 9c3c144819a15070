package io.pgbaton.agent.clone;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.postgres.ControlFile;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Clones with the node's `clone_command`, and checks that the result belongs to the upstream's history.
record CommandCopy(
        AgentConfig.CloneCommand command,
        Cloner.Request request,
        UpstreamQuery.Identity upstream,
        PostgresPrograms programs)
        implements CloneMethod {

    static final String DIRECTORY = "PGBATON_CLONE_DIRECTORY";

    private static final Logger LOG = LoggerFactory.getLogger(CommandCopy.class);
    private static final Pattern START =
            Pattern.compile("START WAL LOCATION: (\\p{XDigit}+/\\p{XDigit}+) \\(file (\\p{XDigit}{8})");

    @Override
    public List<Path> externalDirectories() {
        return List.of();
    }

    @Override
    public Postgres.Outcome copyInto(Path copy, Duration timeout) throws IOException {
        // The command may reset the permissions of its directory, and the copy must stay sealed.
        Path target = Files.createDirectory(copy.resolve("restored"));
        CopySeal.seal(target);
        PostgresPrograms.Result result;
        try (CopyProgressMeter _ = CopyProgressMeter.watch(List.of(target), 0, request.progress())) {
            result = programs.with(DIRECTORY, target.toString())
                    .with("PGBATON_CLONE_SOURCE", request.source().streaming().formatForLibpq(programs.majorVersion()))
                    .run(List.of("/bin/sh", "-c", command.copy()), timeout);
        }
        if (!result.succeeded()) {
            // The output stays on the host, because it could contain secrets.
            LOG.warn("Output of clone_command: {}", result.output());
            return Postgres.Outcome.failed(
                    "clone_command exited with status " + result.status() + "; see the agent's log");
        }
        Optional<String> problem = problem(target, timeout);
        if (problem.isPresent()) {
            return Postgres.Outcome.failed("the copy made by clone_command " + problem.get());
        }
        CopySeal.seal(target);
        Files.deleteIfExists(target.resolve("recovery.signal"));
        // The data directory gets the permissions of base, and PostgreSQL refuses those of a default umask.
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(target.resolve("base"));
        mode.retainAll(PosixFilePermissions.fromString("rwxr-x---"));
        Files.setPosixFilePermissions(target.resolve("base"), mode);
        BackupRestore.moveUp(target, copy);
        return BackupRestore.sync(copy, programs, timeout).orElse(Postgres.Outcome.done("copied with clone_command"));
    }

    private Optional<String> problem(Path target, Duration timeout) throws IOException {
        Optional<SystemId> system = new DataDirectory(target).control().map(ControlFile::systemId);
        if (!system.equals(Optional.of(upstream.systemId()))) {
            return Optional.of(
                    system.map(id -> "has system identifier " + id + ", but the cluster has " + upstream.systemId())
                            .orElse("is not a data directory; the command must fill $PGBATON_CLONE_DIRECTORY"));
        }
        Path label = target.resolve("backup_label");
        Matcher start = START.matcher(Files.exists(label) ? Files.readString(label, StandardCharsets.ISO_8859_1) : "");
        if (start.find()
                && upstream.history()
                        .divergence(new Timeline(Long.parseLong(start.group(2), 16)), Lsn.parse(start.group(1)))
                        .isPresent()) {
            return Optional.of("is not in the history of the upstream; take a new backup");
        }
        if (!Boolean.TRUE.equals(request.options().verify())) {
            return Optional.empty();
        }
        PostgresPrograms.Result verified =
                programs.run(List.of("pg_verifybackup", "--no-parse-wal", target.toString()), timeout);
        return verified.succeeded() ? Optional.empty() : Optional.of("failed verification: " + verified.lastLine());
    }

    @Override
    public Map<String, String> catchUpSettings() {
        return command.restore()
                .map(restore -> Map.of("restore_command", restore))
                .orElse(Map.of());
    }
}
