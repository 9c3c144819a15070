package io.pgbaton.agent.postgres.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A server that requests a cleartext or MD5 password receives nothing.
class PasswordSecrecyTest {

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    private Path directory = Path.of("");

    private Path passfile = Path.of("");

    @BeforeEach
    void passwordForEverybody() throws IOException {
        passfile = Files.writeString(directory.resolve("passfile"), "*:*:*:*:secret\n");
        Files.setPosixFilePermissions(passfile, PosixFilePermissions.fromString("rw-------"));
    }

    private Conninfo conninfo(FalseServer server) {
        return Conninfo.parse("host=127.0.0.1 port=" + server.port() + " user=pgbaton passfile=" + passfile);
    }

    @ParameterizedTest
    @ValueSource(ints = {FalseServer.CLEAR_TEXT, FalseServer.MD5})
    void agentRefusesCleartextAndMd5Authentication(int method) throws IOException {
        try (FalseServer server = new FalseServer(method)) {
            Sessions sessions = new Sessions(Optional.of(passfile));

            assertThatThrownBy(() -> sessions.open(conninfo(server), PATIENCE))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("require_auth");
            assertThatThrownBy(() -> sessions.openReplication(conninfo(server), PATIENCE))
                    .isInstanceOf(SQLException.class);

            assertThat(server.asked()).isEqualTo(2);
            assertThat(server.told()).isEmpty();
        }
    }

    /// For sites whose servers require another authentication method.
    @Test
    void requireAuthAllowsAnotherMethod() throws IOException {
        try (FalseServer server = new FalseServer(FalseServer.CLEAR_TEXT)) {
            assertThatThrownBy(() -> new Sessions(Optional.of(passfile))
                            .open(conninfo(server).with("require_auth", "password"), Duration.ofSeconds(1)))
                    .isInstanceOf(SQLException.class);

            org.awaitility.Awaitility.await()
                    .atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(server.told()).contains("secret"));
        }
    }

    static boolean supportsRequireAuth() {
        return PostgresBinaries.find().majorVersion() >= 16;
    }

    @ParameterizedTest
    @EnabledIf("supportsRequireAuth")
    @ValueSource(ints = {FalseServer.CLEAR_TEXT, FalseServer.MD5})
    void clientProgramsRefuseCleartextAndMd5Authentication(int method) throws IOException {
        try (FalseServer server = new FalseServer(method)) {
            PostgresBinaries binaries = PostgresBinaries.find();
            String written = conninfo(server).writtenForLibpq(binaries.majorVersion());

            ExternalCommand.Ended ended = ExternalCommand.tryToRun(
                    PATIENCE, List.of(binaries.program("psql"), "-w", "-c", "SELECT 1", "-d", written));

            assertThat(ended.status()).isNotZero();
            assertThat(server.asked()).isPositive();
            assertThat(server.told()).isEmpty();
        }
    }
}
