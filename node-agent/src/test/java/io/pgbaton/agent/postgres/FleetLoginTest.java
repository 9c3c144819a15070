package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests how an agent with credentials authenticates to another node's server, which has a certificate of the same
/// fleet.
@Tag("agent")
class FleetLoginTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Path FILES = TestDirectories.temporary("login");
    private static final FleetCertificates FLEET = FleetCertificates.in(FILES, "prod");
    private static final CredentialsDirectory SERVER_CREDENTIALS = FLEET.node("orders", 1);
    private static final PostgresServer SERVER = PostgresServer.running();

    @BeforeAll
    static void withCertificate() throws IOException {
        Path data = SERVER.dataDirectory();
        Files.copy(SERVER_CREDENTIALS.certificate(), data.resolve("server.crt"));
        Files.copy(SERVER_CREDENTIALS.key(), data.resolve("server.key"));
        Files.copy(SERVER_CREDENTIALS.authorities(), data.resolve("fleet.crt"));
        OsUser.forServers().own(data);
        SERVER.execute("SET password_encryption = 'scram-sha-256'; CREATE ROLE pgbaton LOGIN PASSWORD 'secret'");
        SERVER.stop(StopMode.FAST);
        Files.writeString(
                data.resolve("postgresql.conf"), "ssl = on\nssl_ca_file = 'fleet.crt'\n", StandardOpenOption.APPEND);
        Files.writeString(data.resolve("pg_hba.conf"), """
                hostssl all pgbaton  127.0.0.1/32 scram-sha-256 clientcert=verify-ca
                local   all all                   trust
                host    all postgres 127.0.0.1/32 trust
                """);
        SERVER.start();
        Path passfile = Files.writeString(FILES.resolve("passfile"), "*:*:*:pgbaton:secret\n");
        Files.setPosixFilePermissions(passfile, PosixFilePermissions.fromString("rw-------"));
    }

    @AfterAll
    static void tearDown() {
        SERVER.close();
        TestDirectories.delete(FILES);
    }

    private static AgentConfig config(String... settings) throws IOException {
        Path file = Files.writeString(FILES.resolve("agent.conf"), """
                node_id=2
                node_name=n2
                conninfo='host=localhost port=1 user=pgbaton dbname=postgres'
                data_directory='%s'
                cluster=orders
                bus='127.0.0.1:9092'
                passfile='%s'
                credentials='%s'
                %s
                """.formatted(
                        FILES.resolve("data"),
                        FILES.resolve("passfile"),
                        FLEET.node("orders", 2).path(),
                        String.join("\n", settings)));
        return AgentFile.load(file).config();
    }

    private static Conninfo at(AgentConfig config, String host) {
        return config.node().at(Conninfo.parse("host=" + host + " port=" + SERVER.port()));
    }

    private static String login(AgentConfig config, String host) throws SQLException {
        try (Connection connection = Sessions.of(config).open(at(config, host), TIMEOUT);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT session_user::text || ' ' || ssl"
                        + " FROM pg_catalog.pg_stat_ssl WHERE pid = pg_catalog.pg_backend_pid()")) {
            row.next();
            return row.getString(1);
        }
    }

    @Test
    void authenticatesAndVerifiesServer() throws Exception {
        AgentConfig config = config();
        assertThat(login(config, "localhost")).isEqualTo("pgbaton true");
        assertThatThrownBy(() -> login(config, "127.0.0.1"))
                .as("the certificate is valid only for localhost")
                .hasMessageContaining("127.0.0.1");

        assertThat(psql(config))
                .as("PostgreSQL client programs use the same settings")
                .isEqualTo("pgbaton");
    }

    private static String psql(AgentConfig config) {
        PostgresBinaries binaries = PostgresBinaries.find();
        String conninfo = at(config, "localhost")
                .with("passfile", FILES.resolve("passfile").toString())
                .formatForLibpq(binaries.majorVersion());
        return ExternalCommand.tryToRun(
                        TIMEOUT, List.of(binaries.program("psql"), "-wAtc", "SELECT session_user", "-d", conninfo))
                .output()
                .strip();
    }

    @Test
    void rejectsServerWithRevokedCertificate() throws Exception {
        AgentConfig config = config();
        Path crlFile = FLEET.authority().directory().revoked();
        byte[] before = Files.readAllBytes(crlFile);
        try {
            FLEET.revoke(SERVER_CREDENTIALS, new CredentialsDirectory(FILES.resolve("agent.orders.2")));

            assertThatThrownBy(() -> login(config, "localhost")).hasMessageContaining("or is revoked");
            assertThat(psql(config)).contains("certificate verify failed");
        } finally {
            Files.write(crlFile, before);
        }
    }

    @Test
    void explicitTlsSettingsTakePrecedence() throws IOException {
        assertThat(at(config("peer_sslmode = disable"), "db1"))
                .isEqualTo(Conninfo.parse(
                        "host=db1 port=" + SERVER.port() + " user=pgbaton dbname=postgres sslmode=disable"));
        Conninfo withOtherCa = at(config("peer_sslrootcert = /etc/ca.crt"), "db1");
        assertThat(withOtherCa.get("sslmode")).contains("verify-full");
        assertThat(withOtherCa.get("sslcert")).isEmpty();
        // the connection to the local server is not affected
        assertThat(config().node().conninfo().get("sslmode")).isEmpty();
    }

    @Test
    void explainsHowToEnableTlsOnServerWithoutIt() throws IOException {
        try (PostgresServer plain = PostgresServer.running()) {
            AgentConfig config = config();
            assertThatThrownBy(() -> Sessions.of(config)
                            .open(config.node().at(Conninfo.parse("host=localhost port=" + plain.port())), TIMEOUT))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("pgbaton node enrol --postgres")
                    .hasMessageContaining("peer_sslmode");
        }
    }
}
