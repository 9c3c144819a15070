package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
}
