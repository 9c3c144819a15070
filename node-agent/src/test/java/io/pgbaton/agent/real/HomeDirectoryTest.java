package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class HomeDirectoryTest {

    @Test
    void readsPasswordFileFromHomeLikeLibpq() throws IOException {
        Path directory = TestDirectories.temporary("home");
        try (PostgresServer server = PostgresServer.in(directory)) {
            server.initdb("password_encryption = 'scram-sha-256'");
            Files.writeString(
                    server.dataDirectory().resolve("pg_hba.conf"),
                    "host all repmgr 127.0.0.1/32 scram-sha-256\nhost all postgres 127.0.0.1/32 trust\n");
            server.start();
            server.execute("CREATE ROLE repmgr LOGIN PASSWORD 'secret'");
            Path home = Files.createDirectory(directory.resolve("with space"));
            Files.setPosixFilePermissions(
                    Files.writeString(home.resolve(".pgpass"), "*:*:*:repmgr:secret\n"),
                    PosixFilePermissions.fromString("rw-------"));
            Path conf = Files.writeString(
                    directory.resolve("repmgr.conf"),
                    "node_id=1\nnode_name=n1\ndata_directory='/data'\nconninfo='%s user=\\'repmgr\\''\n"
                            .formatted(server.conninfo()));
            List<String> command = new ArrayList<>(List.of("env", "HOME=" + home));
            command.addAll(AgentProgram.guarded(conf));
            command.add("--survey");

            // the survey can find this out only after it has logged in
            assertThat(ExternalCommand.tryToRun(Duration.ofSeconds(60), command).output())
                    .contains("The repmgr extension is not installed");
        }
    }
}
