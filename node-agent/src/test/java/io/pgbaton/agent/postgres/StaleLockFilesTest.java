package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class StaleLockFilesTest {

    @Test
    void serverStartsAfterItsPidWasReused() throws IOException {
        try (PostgresServer server = PostgresServer.in(TestDirectories.temporary("reused"))) {
            server.initdb();
            server.start();
            Path pidFile = server.dataDirectory().resolve("postmaster.pid");
            String running = Files.readString(pidFile);
            DataDirectory directory = new DataDirectory(server.dataDirectory());
            new StaleLockFiles(directory).repair();
            assertThat(pidFile).hasContent(running);

            Process other = new ProcessBuilder(
                            "setpriv",
                            "--reuid=" + Files.getAttribute(pidFile, "unix:uid"),
                            "sh",
                            "-c",
                            "echo; exec cat")
                    .start();
            try {
                assertThat(other.getInputStream().read()).isPositive();
                ServerProcesses processes = new ServerProcesses(directory);
                assertThat(processes.kill(Duration.ofMinutes(1))).isTrue();
                assertThat(processes.awaitReaped(Duration.ofMinutes(1))).isTrue();
                Path socketLock = server.dataDirectory().resolveSibling(".s.PGSQL." + server.port() + ".lock");
                for (Path lock : List.of(pidFile, socketLock)) {
                    Files.writeString(lock, Files.readString(lock).replaceFirst("\\d+", Long.toString(other.pid())));
                }
                assertThatThrownBy(server::start).hasMessageContaining("already exists");

                AgentConfig config = config(server);
                new LocalPostgres(config, directory, processes, LocalPostgres.programs(config), (_, _) -> {
                            server.start();
                            return new PostgresPrograms.Result(0, "");
                        })
                        .start(Duration.ofMinutes(1));

                assertThat(server.query("SELECT 1")).isEqualTo("1");
            } finally {
                other.destroy();
            }
        }
    }

    private static AgentConfig config(PostgresServer server) throws IOException {
        Path file = Files.writeString(server.dataDirectory().resolveSibling("agent.conf"), """
                node_id=1
                node_name=n1
                conninfo='%s'
                data_directory='%s'
                cluster=orders
                bus='127.0.0.1:9092'
                """.formatted(
                        server.conninfo(), server.dataDirectory()));
        return AgentFile.load(file).config();
    }
}
