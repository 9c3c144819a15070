package io.pgbaton.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.host.CliDefaults;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.renewal.AdmissionRequest;
import io.pgbaton.credentials.renewal.NodeAdmission;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetupFilesTest {

    private static final ServerLayout DEBIAN =
            new ServerLayout(new InstalledPostgres("/pg/bin", 15), "/data", 5432, "main");
    private static final Map<String, String> READY = Map.of(
            "listen_addresses",
            "10.0.0.1, localhost",
            "data_checksums",
            "on",
            "wal_log_hints",
            "off",
            "config_file",
            "/etc/postgresql/15/main/postgresql.conf");

    @Test
    void valuesSurviveBothFileFormats() throws IOException {
        Random random = new Random(1);
        String alphabet = " a'\"\\#=:$é";
        JoiningNode node = new JoiningNode(
                new AdmissionRequest.Applicant(new ClusterId("orders"), "db1", "", "", null), DEBIAN, "a", false, null);
        for (int round = 0; round < 300; round++) {
            String value = random.ints(8, 0, alphabet.length())
                    .mapToObj(index -> alphabet.substring(index, index + 1))
                    .collect(Collectors.joining());
            Properties properties = new Properties();
            properties.load(new StringReader(HostFiles.properties(Map.of("key", value + "\n"))));
            String conf = node.agentConf(
                    new NodeAdmission(new NodeId(2), false, null), Map.of("kafka.ssl.key.password", value));

            assertThat(properties).containsEntry("key", value + "\n").hasSize(1);
            assertThat(AgentConf.parse(Path.of("agent.conf"), conf.lines().toList())
                            .settings())
                    .containsEntry("kafka.ssl.key.password", value)
                    .containsEntry("node_name", "orders-2");
        }
    }

    @Test
    void debianServerKeepsItsLogFile() {
        JoiningNode node = new JoiningNode(
                new AdmissionRequest.Applicant(new ClusterId("orders"), "db1", "", "", null), DEBIAN, "a", false, null);

        assertThat(node.agentConf(new NodeAdmission(new NodeId(1), true, null), Map.of()))
                .contains("postgresql.conf\" -l /var/log/postgresql/postgresql-15-main.log'");
    }

    @Test
    void suitableServerNeedsNoRestart() {
        ServerInspection server = new ServerInspection(READY, false, false, false);

        assertThat(server.restartChanges()).isEmpty();
        assertThat(server.obstacle(DEBIAN)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "shared_preload_libraries, repmgr, repmgr",
        "config_file, /srv/pg.conf, /srv/pg.conf",
        "allow_alter_system, off, ALTER SYSTEM"
    })
    void refusesServerThatItWouldBreak(String name, String value, String reason) {
        Map<String, String> settings = new HashMap<>(READY);
        settings.put(name, value);

        assertThat(new ServerInspection(settings, false, false, false).obstacle(DEBIAN))
                .get()
                .asString()
                .contains(reason);
    }

    @Test
    void environmentOverridesHostDefaults(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("cli.env"), "\uFEFFA='file' \r\nB=file\r\nPGBATON_CREDENTIALS=/nonexistent\r\n");

        assertThat(CliDefaults.apply(file, Map.of("B", "own"))).isEqualTo(Map.of("A", "file", "B", "own"));
    }

    @ParameterizedTest
    @CsvSource({
        "server.crt, '', true",
        "/etc/ssl/certs/ssl-cert-snakeoil.pem, '', false",
        "/etc/ssl/certs/ssl-cert-snakeoil.pem, ca.crt, true",
        "/etc/pgbaton/credentials/tls.crt, /etc/pgbaton/credentials/fleet.crt, false"
    })
    void recognizesTlsThatClientsDependOn(String certificate, String authority, boolean own) {
        assertThat(new ServerInspection(
                                Map.of("ssl", "on", "ssl_cert_file", certificate, "ssl_ca_file", authority),
                                false,
                                false,
                                false)
                        .hasOwnTls())
                .isEqualTo(own);
    }

    @Test
    void removingAPropertyKeepsAllOthers() throws IOException {
        Random random = new Random(2);
        List<String> lines = List.of("a=1", " a : 2", "a 3", "a=4\\", "ab=5\\", "b=6\\\\", "#a=7\\", "", "c=a");
        for (int round = 0; round < 500; round++) {
            String text = random.ints(5, 0, lines.size())
                    .mapToObj(lines::get)
                    .collect(Collectors.joining(round % 2 == 0 ? "\n" : "\r\n"));
            Properties expected = new Properties();
            expected.load(new StringReader(text));
            expected.remove("a");
            expected.setProperty("added", "1");
            Properties actual = new Properties();
            actual.load(new StringReader(HostFiles.without(text, Set.of("a")) + "added=1"));
            assertThat(actual).as(text).isEqualTo(expected);
        }
    }
}
