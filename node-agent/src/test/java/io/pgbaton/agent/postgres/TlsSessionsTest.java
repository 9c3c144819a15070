package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.tls.ClientKey;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The agent's connections handle TLS keywords as libpq does. Runs against a real server with TLS.
@Tag("agent")
class TlsSessionsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Path FILES = TestDirectories.temporary("tls");
    private static final PostgresServer SERVER = PostgresServer.running();

    @BeforeAll
    static void withCertificates() throws IOException {
        openssl("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=ca"
                + " -keyout ca.key -out ca.crt");
        Files.writeString(FILES.resolve("names"), "subjectAltName=DNS:localhost,IP:127.0.0.1\n");
        certificate("server", "localhost", "ec -pkeyopt ec_paramgen_curve:prime256v1");
        certificate("ec", "certified", "ec -pkeyopt ec_paramgen_curve:prime256v1");
        certificate("rsa", "certified", "rsa:2048");
        Path data = SERVER.dataDirectory();
        for (String name : List.of("server.crt", "server.key", "ca.crt")) {
            Files.copy(FILES.resolve(name), data.resolve(name));
        }
        OsUser.forServers().own(data);
        SERVER.execute("SET password_encryption = 'scram-sha-256'; CREATE ROLE proven LOGIN PASSWORD 'secret';"
                + " CREATE ROLE certified LOGIN; CREATE ROLE trusted LOGIN; CREATE ROLE old LOGIN PASSWORD 'secret'");
        SERVER.stop(StopMode.FAST);
        Files.writeString(
                data.resolve("postgresql.conf"), "ssl = on\nssl_ca_file = 'ca.crt'\n", StandardOpenOption.APPEND);
        Files.writeString(data.resolve("pg_hba.conf"), """
                hostssl all proven    127.0.0.1/32 scram-sha-256
                hostssl all certified 127.0.0.1/32 cert
                hostssl all trusted   127.0.0.1/32 trust
                hostssl all old       127.0.0.1/32 password
                local   all all                    trust
                host    all postgres  127.0.0.1/32 trust
                """);
        SERVER.start();
    }

    @AfterAll
    static void tearDown() {
        SERVER.close();
        TestDirectories.delete(FILES);
    }

    private static void certificate(String name, String subject, String kind) {
        openssl("req -newkey %s -nodes -subj /CN=%s -keyout %s.key -out %s.csr".formatted(kind, subject, name, name));
        openssl("x509 -req -in %s.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -extfile names -out %s.crt"
                .formatted(name, name));
    }

    private static void openssl(String arguments) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && exec openssl \"$@\""));
        command.add(FILES.toString());
        command.addAll(List.of(arguments.split(" ")));
        ExternalCommand.run(TIMEOUT, command);
    }

    private static String login(String user, String options) throws SQLException {
        Conninfo server = Conninfo.parse("host=localhost port=" + SERVER.port() + " dbname=postgres user=" + user
                + " sslmode=verify-full sslrootcert=" + FILES.resolve("ca.crt") + " " + options);
        try (Connection connection = new Sessions(Optional.empty()).open(server, TIMEOUT);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT session_user::text || ' ' || ssl"
                        + " FROM pg_catalog.pg_stat_ssl WHERE pid = pg_catalog.pg_backend_pid()")) {
            row.next();
            return row.getString(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec", "rsa"})
    void authenticatesWithEcOrRsaCertificate(String kind) throws SQLException {
        String files = "sslcert=" + FILES.resolve(kind + ".crt") + " sslkey=" + FILES.resolve(kind + ".key");

        assertThat(login("certified", files)).isEqualTo("certified true");
        assertThat(login("certified", files + " password=unused")).isEqualTo("certified true");
    }

    @Test
    void explainsHowToConvertUnsupportedKeyFormat() {
        openssl("ec -in ec.key -out older.key");

        assertThat(new ClientKey(FILES.resolve("older.key")).problem().orElse(""))
                .contains("EC PRIVATE KEY")
                .contains("openssl pkcs8 -topk8 -nodes");
        assertThatThrownBy(() -> login(
                        "certified", "sslcert=" + FILES.resolve("ec.crt") + " sslkey=" + FILES.resolve("older.key")))
                .hasMessageContaining("openssl pkcs8");
    }

    @Test
    void usesScramAndHonorsChannelBinding() throws SQLException {
        assertThat(login("proven", "password=secret")).isEqualTo("proven true");
        assertThat(login("proven", "password=secret channel_binding=require")).isEqualTo("proven true");
        assertThat(login("trusted", "password=secret")).isEqualTo("trusted true");
        assertThatThrownBy(() -> login("trusted", "password=secret channel_binding=require"))
                .hasMessageContaining("Channel binding is required");
        assertThatThrownBy(() -> login("old", "password=secret")).hasMessageContaining("require_auth");
        assertThat(login("old", "password=secret require_auth=password")).isEqualTo("old true");
    }

    /// The system trust store does not contain the test CA. A certificate path error shows that the store was used,
    /// rather than a file named "system".
    @Test
    void usesSystemTrustStore() {
        assertThatThrownBy(() -> login("trusted", "sslrootcert=system"))
                .hasStackTraceContaining("unable to find valid certification path");
    }

    @Test
    void doesNotParseHostAsJdbcUrl() {
        Conninfo injected = Conninfo.parse(
                "host='127.0.0.1/postgres?PGPORT=" + SERVER.port() + "&sslmode=disable&x=' port=1 user=postgres");

        assertThatThrownBy(() -> new Sessions(Optional.empty()).open(injected, TIMEOUT))
                .isInstanceOf(SQLException.class)
                .hasStackTraceContaining("UnknownHostException");
    }
}
