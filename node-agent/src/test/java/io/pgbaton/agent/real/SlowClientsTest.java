package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The port for load balancer health checks is also reachable by other clients.
@RealCluster
@Tag("agent")
class SlowClientsTest {

    private static final int CLIENTS = 250;
    private static final int HEADER_BYTES = 190_000;

    @Test
    void primaryKeepsLeaseDespiteManyIncompleteRequests(TestCluster cluster) throws IOException {
        TestNode node = cluster.primary(1);
        String boot = cluster.last(1).beat().boot();
        List<Socket> clients = new ArrayList<>();
        try {
            for (int client = 0; client < CLIENTS; client++) {
                clients.add(unfinished(node));
            }
            cluster.awaitHeartbeats(1, 20);
            await("a response despite the slow clients")
                    .atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> node.get("/primary").statusCode() == 200);
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
        assertThat(cluster.last(1).beat().boot()).isEqualTo(boot);
        assertThat(cluster.last(1).servesAs(Role.PRIMARY)).isTrue();
    }

    /// The agent may close the connection, which is an acceptable defense.
    private static Socket unfinished(TestNode node) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), node.httpPort);
        try {
            client.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nX-Slow: " + "x".repeat(HEADER_BYTES))
                            .getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            // the agent closed the connection
        }
        return client;
    }
}
