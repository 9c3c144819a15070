package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CredentialsIssuer;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that `pgbaton adopt --join` obtains a certificate from a failover service over TLS.
class AdoptedCredentialsTest {

    @TempDir
    private Path directory;

    private int port;

    private Run security(String... arguments) {
        return Run.in(
                Map.of("PGBATON_SECURITY", caDirectory().toString()),
                directory,
                Terminal.plain(),
                Stream.concat(Stream.of("security"), Stream.of(arguments)).toArray(String[]::new));
    }

    private Path caDirectory() {
        return directory.resolve("security");
    }

    @BeforeEach
    void init() throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        security("init", "--fleet", "prod", "--services", "s1", "--issuer", "https://localhost:" + port);
    }

    private StubEnrollmentService service() throws IOException {
        return StubEnrollmentService.start(
                new CredentialsDirectory(caDirectory().resolve("failover-s1")),
                new CredentialsIssuer(new CaDirectory(caDirectory().resolve("authority")), InstantSource.system()),
                port);
    }

    @Test
    void joinCreatesCredentialsAndUndoRemovesThem() throws IOException {
        StubAgentInstallation node = StubAgentInstallation.installed(directory);
        node.stubSurvey(StubAgentInstallation.RUNNING);
        String token = security("join", "orders", "1").out().strip();
        Path credentials = directory.resolve("credentials");
        String[] options = {
            "--cluster", "orders", "--bus", "kafka:9093", "--http-listen", "127.0.0.1:1", "--join", token
        };
        try (StubEnrollmentService _ = service()) {
            assertThat(node.adopt("--dry-run", "--join", token).out()).contains("credentials='" + credentials + "'");
            assertThat(credentials).doesNotExist();

            Run run = node.adopt(options);

            assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.SUCCESS);
            assertThat(run.out())
                    .contains("ssl_cert_file = '" + credentials + "/tls.crt'")
                    .doesNotContain(token);
        }
        assertThat(CertificateHosts.of(
                        PemFile.certificates(credentials.resolve("tls.crt")).getFirst()))
                .contains("db1", "127.0.0.1");
        assertThat(node.adopt().out()).contains("is up to date");
        assertThat(node.adopt("--undo", "--dry-run").out()).contains(credentials + " would be removed");
        assertThat(node.adopt("--undo").out()).contains("agent.conf and " + credentials + " were removed");
        assertThat(credentials).doesNotExist();
    }

    @Test
    void usesAndKeepsExistingCredentials() throws IOException {
        StubAgentInstallation node = StubAgentInstallation.installed(directory);
        node.stubSurvey(StubAgentInstallation.RUNNING);
        Path credentials = directory.resolve("credentials");
        security("issue", "node/orders/1", "--hosts", "db1", "--output", credentials.toString());

        Run run = node.adopt("--cluster", "orders", "--bus", "kafka:9093", "--http-listen", "127.0.0.1:1");

        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.SUCCESS);
        assertThat(Files.readString(node.agentConf())).contains("credentials='" + credentials + "'\n");
        assertThat(node.adopt("--undo").code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(credentials.resolve("tls.key")).exists();
    }
}
