package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.contracts.id.Timeline;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/// Checks what a rewind did to the data directory. `pg_rewind` also succeeds when it finds nothing to do, which
/// before PostgreSQL 16 is whenever both control files show the same timeline.
public final class RewindEffect {

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);
    private static final String MIN_RECOVERY_TIMELINE = "Min recovery ending loc's timeline:";

    private final PostgresPrograms programs;
    private final DataDirectory directory;

    public RewindEffect(PostgresPrograms programs, DataDirectory directory) {
        this.programs = programs;
        this.directory = directory;
    }

    /// Whether `pg_rewind` wrote a `backup_label`, which a server that has run does not have.
    public boolean wasRewound() {
        return Files.exists(directory.path().resolve("backup_label"));
    }

    /// Whether recovery must reach `timeline`.
    public boolean recoversTo(Timeline timeline) {
        return programs.run(List.of("pg_controldata", "-D", directory.path().toString()), COMMAND_TIMEOUT)
                .output()
                .lines()
                .filter(line -> line.startsWith(MIN_RECOVERY_TIMELINE))
                .anyMatch(line ->
                        line.substring(MIN_RECOVERY_TIMELINE.length()).strip().equals(timeline.toString()));
    }
}
