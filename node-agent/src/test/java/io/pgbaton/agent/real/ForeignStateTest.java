package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The owner of the state directory can change the node's promises and hold its lock.
@Tag("agent")
class ForeignStateTest {

    private final OsUser user = OsUser.forServers();
    private final Path directory = TestDirectories.temporary("foreign");

    @AfterEach
    void tearDown() {
        TestDirectories.delete(directory);
    }

    @Test
    void refusesToStartInStateDirectoryOfAnotherUser() throws IOException {
        Path state = worldWritableDirectoryOfOtherUser();
        assertThat(Files.getOwner(state).getName()).isNotEqualTo(user.name());
        Path file = Files.writeString(directory.resolve("agent.conf"), """
                node_id=3
                node_name=n3
                cluster=foreign
                witness=true
                bus='%s'
                http_listen='127.0.0.1:%d'
                peer_listen='127.0.0.1:%d'
                state_directory='%s'
                """.formatted(
                        FreePort.closedAddress(), FreePort.next(), FreePort.next(), state));
        user.own(file);

        ExternalCommand.Result result =
                ExternalCommand.tryToRun(Duration.ofMinutes(1), user.command(AgentProgram.commandLine(file)));

        assertThat(result.output()).contains("pgbaton-agent: state_directory " + state + " belongs to another user");
        assertThat(result.status()).isEqualTo(1);
    }

    /// Only root can create such a directory. Other users use the system's temporary directory.
    private Path worldWritableDirectoryOfOtherUser() throws IOException {
        if (!user.switchTo()) {
            return Path.of("/tmp");
        }
        Path state = Files.createDirectory(directory.resolve("state"));
        return Files.setPosixFilePermissions(state, PosixFilePermissions.fromString("rwxrwxrwx"));
    }
}
