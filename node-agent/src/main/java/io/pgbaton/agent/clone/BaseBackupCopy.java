package io.pgbaton.agent.clone;

import io.pgbaton.agent.postgres.Postgres.Outcome;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.SessionSettings;
import io.pgbaton.contracts.report.Copying;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Clones from a running server with `pg_basebackup`.
record BaseBackupCopy(BaseBackupCommand backup, SessionSettings settings, PostgresPrograms programs)
        implements CloneMethod {

    @Override
    public List<Path> externalDirectories() {
        return backup.layout().all().stream()
                .map(TargetDirectory::stagingDirectory)
                .toList();
    }

    @Override
    public Outcome copyInto(Path copy, Duration timeout) {
        return run(backup.command(copy, settings, programs.majorVersion()), timeout)
                .or(() -> verify(copy, timeout))
                .orElse(Outcome.done("base backup taken"));
    }

    @Override
    public Map<String, String> catchUpSettings() {
        return Map.of();
    }

    /// Returns the failure, or empty on success.
    private Optional<Outcome> run(List<String> command, Duration timeout) {
        CopyRate rate = new CopyRate();
        PostgresPrograms.Result result = programs.run(command, timeout, line -> {
            Copying now = rate.read(line, System.nanoTime());
            if (now != null) {
                backup.order().progress().accept(now);
            }
        });
        return failure(command, result);
    }

    private Optional<Outcome> verify(Path copy, Duration timeout) {
        List<String> command = List.of("pg_verifybackup", copy.toString());
        return Boolean.TRUE.equals(backup.order().options().verify())
                ? failure(command, programs.run(command, timeout))
                : Optional.empty();
    }

    private static Optional<Outcome> failure(List<String> command, PostgresPrograms.Result result) {
        return result.succeeded()
                ? Optional.empty()
                : Optional.of(Outcome.failed(command.getFirst() + ": " + result.lastLine()));
    }
}
