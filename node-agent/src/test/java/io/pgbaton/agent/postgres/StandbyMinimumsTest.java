package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class StandbyMinimumsTest {

    /// As on Debian, the configuration file is outside the data directory.
    @Test
    void findsLowSettingsInExternalConfigurationFile() throws IOException {
        try (PostgresServer server = PostgresServer.in(TestDirectories.temporary("minimums"))) {
            server.initdb();
            Path inside = server.dataDirectory().resolve("postgresql.conf");
            Path outside = server.dataDirectory().resolveSibling("etc.conf");
            Files.writeString(outside, Files.readString(inside) + "\nmax_connections = 30\nmax_worker_processes = 9\n");
            Files.delete(inside);
            PostgresPrograms programs = new PostgresPrograms(
                    Optional.ofNullable(
                            Path.of(server.binaries().program("pg_ctl")).getParent()),
                    Map.of());

            StandbyMinimums minimums = new StandbyMinimums(
                    programs,
                    server.dataDirectory(),
                    ShellWords.serverOptions("-o \"-c config_file=" + outside + "\" -l /dev/null"));

            assertThat(minimums.options()).isEqualTo("-c max_connections=100");
            assertThat(minimums.describeTooLow(Map.of("max_connections", 100, "max_worker_processes", 7)))
                    .contains("max_worker_processes is 7 on this standby but 8 on its primary");
            assertThat(minimums.describeTooLow(Map.of("max_connections", 100))).isEmpty();
        }
    }
}
