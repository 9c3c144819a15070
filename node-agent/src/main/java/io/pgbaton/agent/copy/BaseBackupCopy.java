package io.pgbaton.agent.copy;

import io.pgbaton.agent.layout.TargetDirectory;
import io.pgbaton.agent.postgres.Postgres.Outcome;
import io.pgbaton.agent.postgres.process.PostgresPrograms;
import io.pgbaton.agent.postgres.session.SessionSettings;
import io.pgbaton.contracts.report.Copying;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Clones from a running server with `pg_basebackup`.
record BaseBackupCopy(BaseBackupCommand backup, SessionSettings settings, PostgresPrograms programs)
        implements CopyMethod {

    @Override
    public List<Path> beside() {
        return backup.layout().all().stream().map(TargetDirectory::filled).toList();
    }

    @Override
    public Outcome into(Path copy, Duration patience) {
        return run(backup.command(copy, settings, programs.majorVersion()), patience)
                .or(() -> verify(copy, patience))
                .orElse(Outcome.done("base backup taken"));
    }

    @Override
    public Map<String, String> untilItStreams() {
        return Map.of();
    }

    /// Returns the failure, or empty on success.
    private Optional<Outcome> run(List<String> command, Duration patience) {
        CopyRate rate = new CopyRate();
        PostgresPrograms.Ended ended = programs.run(command, patience, line -> {
            Copying now = rate.read(line, System.nanoTime());
            if (now != null) {
                backup.order().progress().accept(now);
            }
        });
        return failure(command, ended);
    }

    private Optional<Outcome> verify(Path copy, Duration patience) {
        List<String> command = List.of("pg_verifybackup", copy.toString());
        return Boolean.TRUE.equals(backup.order().options().verify())
                ? failure(command, programs.run(command, patience))
                : Optional.empty();
    }

    private static Optional<Outcome> failure(List<String> command, PostgresPrograms.Ended ended) {
        return ended.well()
                ? Optional.empty()
                : Optional.of(Outcome.failed(command.getFirst() + ": " + ended.lastLine()));
    }
}
