package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A server that presents the node's certificate, as configured by `pgbaton node enrol --postgres`.
@RealKafka
@Tag("agent")
class RenewedCertificateTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path directory = TestDirectories.temporary("renewed");
    private final FleetCertificates fleet = FleetCertificates.in(directory, "prod");

    @AfterEach
    void tearDown() {
        TestDirectories.delete(directory);
    }

    private CredentialsDirectory renew(TestCluster cluster) {
        CredentialsDirectory credentials = fleet.node(cluster.id.name(), 1);
        OsUser.forServers().own(directory);
        try (Stream<Path> files = Files.list(credentials.path())) {
            files.forEach(OsUser.forServers()::own);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return credentials;
    }

    @Test
    void serverPresentsRenewedCertificateEvenIfRenewedWhileAgentWasDown(KafkaBroker broker) throws Exception {
        try (TestCluster cluster = new TestCluster(broker)) {
            CredentialsDirectory own = renew(cluster);
            TestNode node = cluster.node(
                    1, "credentials = '" + own.path() + "'", "kafka.security.protocol = PLAINTEXT", "signatures = off");
            node.server.initdb(
                    "ssl = on", "ssl_cert_file = '" + own.certificate() + "'", "ssl_key_file = '" + own.key() + "'");
            node.startAgent();
            cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
            await().atMost(TIMEOUT)
                    .until(() -> Files.exists(node.stateDirectory().resolve("certificates")));
            long postmaster = node.postmasterPid();

            awaitPresented(node, renew(cluster));

            node.killAgent();
            renew(cluster);
            node.startAgent();
            awaitPresented(node, own);
            assertThat(node.postmasterPid()).isEqualTo(postmaster);
        }
    }

    private static void awaitPresented(TestNode node, CredentialsDirectory own) throws IOException {
        String expected = Files.readString(own.certificate()).replaceAll("\\s", "");
        List<String> command = List.of(
                "sh",
                "-c",
                "openssl s_client -starttls postgres -connect 127.0.0.1:" + node.server.port() + " </dev/null");
        await().atMost(TIMEOUT)
                .until(() -> ExternalCommand.tryToRun(TIMEOUT, command)
                        .output()
                        .replaceAll("\\s", "")
                        .contains(expected));
    }
}
