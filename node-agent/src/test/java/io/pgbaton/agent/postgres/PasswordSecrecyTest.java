package io.pgbaton.agent.postgres;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A server that requests a cleartext or MD5 password receives nothing.
@Tag("agent")
class PasswordSecrecyTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    private Path directory = Path.of("");

    private Path passfile = Path.of("");

    @BeforeEach
    void writePassfile() throws IOException {
        passfile = Files.writeString(directory.resolve("passfile"), "*:*:*:*:secret\n");
        Files.setPosixFilePermissions(passfile, PosixFilePermissions.fromString("rw-------"));
    }

    private Conninfo conninfo(FakePostgresServer server) {
        return Conninfo.parse("host=127.0.0.1 port=" + server.port() + " user=pgbaton passfile=" + passfile);
    }

    @ParameterizedTest
    @ValueSource(ints = {FakePostgresServer.CLEAR_TEXT, FakePostgresServer.MD5})
    void agentRefusesCleartextAndMd5Authentication(int method) throws IOException {
        try (FakePostgresServer server = new FakePostgresServer(method)) {
            Sessions sessions = new Sessions(Optional.of(passfile));

            assertThatThrownBy(() -> sessions.open(conninfo(server), TIMEOUT))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("require_auth");
            assertThatThrownBy(() -> sessions.openReplication(conninfo(server), TIMEOUT))
                    .isInstanceOf(SQLException.class);

            assertThat(server.passwordRequests()).isEqualTo(2);
            assertThat(server.received()).isEmpty();
        }
    }

    /// For sites whose servers require another authentication method.
    @Test
    void requireAuthAllowsAnotherMethod() throws IOException {
        try (FakePostgresServer server = new FakePostgresServer(FakePostgresServer.CLEAR_TEXT)) {
            assertThatThrownBy(() -> new Sessions(Optional.of(passfile))
                            .open(conninfo(server).with("require_auth", "password"), Duration.ofSeconds(1)))
                    .isInstanceOf(SQLException.class);

            org.awaitility.Awaitility.await()
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(server.received()).contains("secret"));
        }
    }

    /// libpq supports `require_auth` from version 16.
    @ParameterizedTest
    @ValueSource(ints = {FakePostgresServer.CLEAR_TEXT, FakePostgresServer.MD5})
    void clientProgramsRefuseCleartextAndMd5Authentication(int method) throws IOException {
        try (FakePostgresServer server = new FakePostgresServer(method)) {
            PostgresBinaries binaries = PostgresBinaries.assumeVersion(16);
            String connectionString = conninfo(server).formatForLibpq(binaries.majorVersion());

            ExternalCommand.Result result = ExternalCommand.tryToRun(
                    TIMEOUT, List.of(binaries.program("psql"), "-w", "-c", "SELECT 1", "-d", connectionString));

            assertThat(result.status()).isNotZero();
            assertThat(server.passwordRequests()).isPositive();
            assertThat(server.received()).isEmpty();
        }
    }
}
