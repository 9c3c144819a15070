package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Agents that communicate over mutual TLS. Kafka and PostgreSQL do not use TLS in this test.
@RealKafka
@Tag("agent")
class MutualTlsClusterTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int CLIENTS = 250;

    private final Path directory = TestDirectories.temporary("certified-cluster");
    private final FleetCertificates fleet = FleetCertificates.in(directory, "prod");

    @AfterEach
    void tearDown() {
        TestDirectories.delete(directory);
    }

    private String[] settings(TestCluster cluster, int node) {
        CredentialsDirectory credentials = fleet.node(cluster.id.name(), node);
        OsUser.forServers().own(credentials.path());
        return new String[] {
            "credentials = '" + credentials.path() + "'",
            "kafka.security.protocol = PLAINTEXT",
            "signatures = off",
            "peer_sslmode = disable",
            "lease = 6s"
        };
    }

    @Test
    void grantsLeaseAndTransfersWalTailOverMutualTls(KafkaBroker broker) throws Exception {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1, settings(cluster, 1));
            TestNode second = cluster.standby(2, settings(cluster, 2));
            HttpClient monitor = HttpClient.newBuilder()
                    .sslContext(new LiveCredentials(fleet.node("another", 1)).context())
                    .build();
            HttpRequest request = HttpRequest.newBuilder(URI.create(first.url() + "/api/v1/node"))
                    .build();
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(monitor.send(request, HttpResponse.BodyHandlers.ofString())
                                    .body())
                            .containsPattern("\"peerMillis\":[1-9]"));
            assertLeaseSurvivesStalledHandshakes(cluster, first);

            cluster.crashPostmaster(first);
            cluster.freeze(true, 1);
            cluster.promote(second.id.value(), first);
            assertThat(cluster.awaitEvent(2, EventKind.STANDBY_PROMOTE).data()).containsKey("tail_bytes");
        }
    }

    /// The stalled connections must also fit in the agent's heap.
    private static void assertLeaseSurvivesStalledHandshakes(TestCluster cluster, TestNode node) throws IOException {
        String boot = cluster.last(1).beat().boot();
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int port : new int[] {node.httpPort, node.peerPort}) {
                for (int client = 0; client < CLIENTS; client++) {
                    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                    sockets.add(socket);
                    // the start of a 512-byte TLS record
                    socket.getOutputStream().write(new byte[] {22, 3, 1, 2, 0, 1, 0, 1, (byte) 252, 3, 3});
                }
            }
            cluster.awaitHeartbeats(1, 20);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        assertThat(cluster.last(1).beat().boot()).isEqualTo(boot);
        assertThat(cluster.last(1).servesAs(Role.PRIMARY)).isTrue();
        assertThat(node.log()).doesNotContain("Failed to obtain a lease grant");
    }
}
