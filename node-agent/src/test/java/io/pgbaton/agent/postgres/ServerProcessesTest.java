package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class ServerProcessesTest {

    /// A term is released when no server process is left. A process that is missed could keep writing alongside the
    /// next primary.
    @Test
    void findsAndKillsServerWhoseDirectoryWasRenamed() throws IOException {
        Path directory = TestDirectories.temporary("renamed");
        try (PostgresServer server = PostgresServer.in(directory)) {
            server.initdb();
            server.start();
            Path data = server.dataDirectory();
            ServerProcesses processes = new ServerProcesses(new DataDirectory(data));
            long postmaster = processes.postmaster().orElseThrow().pid();

            Path renamed = data.resolveSibling("aside");
            Files.move(data, renamed);
            assertThat(processes.postmaster().orElseThrow().pid()).isEqualTo(postmaster);
            assertThat(processes.contains(postmaster)).isTrue();
            // an operator restores a backup to the old path
            Files.createDirectory(data);
            assertThat(processes.anyAlive()).isTrue();
            assertThat(processes.kill(Duration.ofSeconds(60))).isTrue();

            Files.delete(data);
            Files.move(renamed, data);
            assertThat(server.processes().all()).isEmpty();
            assertThat(processes.postmaster()).isEmpty();
        }
    }
}
