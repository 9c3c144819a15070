package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.Folders;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A server that presents the node's certificate, as configured by `pgbaton node enrol --postgres`.
@RealKafka
class RenewedCertificateTest {

    private static final Duration BOUND = Duration.ofSeconds(30);

    private final Path folder = Folders.temporary("renewed");
    private final FleetCertificates fleet = FleetCertificates.in(folder, "prod");

    @AfterEach
    void end() {
        Folders.delete(folder);
    }

    private CredentialsFolder renew(TestCluster cluster) {
        CredentialsFolder credentials = fleet.node(cluster.id.name(), 1);
        OsUser.forServers().own(folder);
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
            CredentialsFolder own = renew(cluster);
            TestNode node = cluster.node(
                    1, "credentials = '" + own.path() + "'", "kafka.security.protocol = PLAINTEXT", "signatures = off");
            node.server.initdb(
                    "ssl = on", "ssl_cert_file = '" + own.certificate() + "'", "ssl_key_file = '" + own.key() + "'");
            node.startAgent();
            cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
            await().atMost(BOUND).until(() -> Files.exists(node.stateDirectory().resolve("certificates")));
            long postmaster = node.postmasterPid();

            awaitShown(node, renew(cluster));

            node.killAgent();
            renew(cluster);
            node.startAgent();
            awaitShown(node, own);
            assertThat(node.postmasterPid()).isEqualTo(postmaster);
        }
    }

    private static void awaitShown(TestNode node, CredentialsFolder own) throws IOException {
        String wanted = Files.readString(own.certificate()).replaceAll("\\s", "");
        List<String> ask = List.of(
                "sh",
                "-c",
                "openssl s_client -starttls postgres -connect 127.0.0.1:" + node.server.port() + " </dev/null");
        await().atMost(BOUND)
                .until(() -> ExternalCommand.tryToRun(BOUND, ask)
                        .output()
                        .replaceAll("\\s", "")
                        .contains(wanted));
    }
}
