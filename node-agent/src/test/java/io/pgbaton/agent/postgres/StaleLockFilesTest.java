package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
            StaleLockFiles locks = new StaleLockFiles(server.dataDirectory());
            locks.clearReusedPid();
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
                ServerProcesses processes = new ServerProcesses(new DataDirectory(server.dataDirectory()));
                assertThat(processes.kill(Duration.ofMinutes(1))).isTrue();
                assertThat(processes.awaitReaped(Duration.ofMinutes(1))).isTrue();
                Files.writeString(pidFile, running.replaceFirst("\\d+", Long.toString(other.pid())));
                assertThatThrownBy(server::start).hasMessageContaining("already exists");

                locks.clearReusedPid();
                server.start();

                assertThat(server.query("SELECT 1")).isEqualTo("1");
            } finally {
                other.destroy();
            }
        }
    }
}
