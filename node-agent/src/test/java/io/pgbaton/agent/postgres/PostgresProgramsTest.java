package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresProgramsTest {

    /// A host upgrade may install a newer major version next to the one that the server uses.
    @Test
    void prefersServersVersionAndFallsBackToNewest(@TempDir Path installed) throws IOException {
        for (String version : new String[] {"9.6", "17", "18"}) {
            Path program = Files.createDirectories(installed.resolve(version).resolve("bin"))
                    .resolve("pg_ctl");
            assertThat(Files.createFile(program).toFile().setExecutable(true)).isTrue();
        }
        assertThat(PostgresPrograms.selectVersion(installed, Optional.of(17))).contains(installed.resolve("17/bin"));
        assertThat(PostgresPrograms.selectVersion(installed, Optional.empty())).contains(installed.resolve("18/bin"));
        assertThat(PostgresPrograms.selectVersion(installed, Optional.of(19))).contains(installed.resolve("18/bin"));
    }

    @Test
    void idleTimeoutKillsOnlyProgramThatMakesNoProgress() {
        PostgresPrograms programs =
                new PostgresPrograms(Optional.of(Path.of("/bin")), Map.of()).whileActive(() -> false);
        String working = "for i in $(seq 25); do echo $i; sleep 0.1; done";

        assertThat(programs.run(List.of("sh", "-c", working), Duration.ofSeconds(2))
                        .lastLine())
                .isEqualTo("25");
        assertThat(programs.run(List.of("sleep", "600"), Duration.ofSeconds(1)).lastLine())
                .isEqualTo("made no progress for 1 s");
    }
}
