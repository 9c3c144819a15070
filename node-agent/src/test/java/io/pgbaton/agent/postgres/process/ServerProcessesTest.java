package io.pgbaton.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.postgres.files.DataDirectory;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ServerProcessesTest {

    /// A term is released when no server process is left. A process that is missed could keep writing alongside the
    /// next primary.
    @Test
    void findsAndKillsServerWhoseDirectoryWasRenamed() throws IOException {
        Path folder = Folders.temporary("renamed");
        try (PostgresServer server = PostgresServer.in(folder)) {
            server.initdb();
            server.start();
            Path data = server.dataDirectory();
            ServerProcesses processes = new ServerProcesses(new DataDirectory(data));
            long postmaster = processes.postmaster().orElseThrow().pid();

            Path aside = data.resolveSibling("aside");
            Files.move(data, aside);
            assertThat(processes.postmaster().orElseThrow().pid()).isEqualTo(postmaster);
            assertThat(processes.isOne(postmaster)).isTrue();
            // an operator restores a backup to the old path
            Files.createDirectory(data);
            assertThat(processes.anyAlive()).isTrue();
            assertThat(processes.kill(Duration.ofSeconds(60))).isTrue();

            Files.delete(data);
            Files.move(aside, data);
            assertThat(server.processes().all()).isEmpty();
            assertThat(processes.postmaster()).isEmpty();
        }
    }
}
