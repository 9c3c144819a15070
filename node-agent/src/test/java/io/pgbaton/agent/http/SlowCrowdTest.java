package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Many clients on the public port start requests and never finish them.
class SlowCrowdTest {

    private static final int CLIENTS = 250;
    private static final int HEADER_BYTES = 190_000;
    /// The agent's whole heap is 48 MB.
    private static final long MAX_HEAP_BYTES = 12_000_000;

    private final List<Socket> clients = new ArrayList<>();
    private long sequence;

    @Test
    void slowClientsUseLittleHeapAndBlockNoGrantsWithoutTls() throws Exception {
        Path directory = TestDirectories.temporary("crowd");
        try (ServedNode node = new ServedNode(directory, "insecure = yes")) {
            assertStaysUsable(
                    node, HttpClient.newHttpClient(), "GET / HTTP/1.1\r\nX-Slow: " + "x".repeat(HEADER_BYTES));
            assertStaysUsable(node, HttpClient.newHttpClient(), "GET / HTTP/1.1\r\nX-Slow: ");
        } finally {
            cleanUp(directory);
        }
    }

    @Test
    void slowClientsUseLittleHeapAndBlockNoGrantsWithTls() throws Exception {
        Path directory = TestDirectories.temporary("crowd");
        FleetCertificates fleet = FleetCertificates.in(directory, "prod");
        HttpClient first = ServedNode.client(new LiveCredentials(fleet.node("orders", 1)).context());
        String credentials = "credentials = '" + fleet.node("orders", 2).path() + "'";
        try (ServedNode node = new ServedNode(directory, credentials)) {
            // the start of a handshake, announcing a 512-byte record that never arrives
            assertStaysUsable(node, first, "\u0016\u0003\u0001\u0002\u0000\u0001\u0000\u0001\u00fc\u0003\u0003");
        } finally {
            cleanUp(directory);
        }
    }

    private void assertStaysUsable(ServedNode node, HttpClient first, String prefix) throws Exception {
        assertGranted(node, first);
        long before = heap();
        for (int client = 0; client < CLIENTS; client++) {
            clients.add(unfinished(node, prefix));
            if (client % 50 == 0) {
                assertGranted(node, first);
            }
        }
        assertThat(heap() - before).isLessThan(MAX_HEAP_BYTES);
        assertGranted(node, first);
        await("a response to another client")
                .atMost(Duration.ofSeconds(20))
                .ignoreExceptions()
                .until(() -> ServedNode.get(first, node.front("/replica")).statusCode() == 200);
    }

    private void assertGranted(ServedNode node, HttpClient first) throws Exception {
        assertThat(ServedNode.post(first, node.peers(GrantMessage.PATH), ServedNode.grantRequest(1, ++sequence))
                        .body())
                .contains("\"granted\":true");
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /// The server may close the connection, which is acceptable.
    private static Socket unfinished(ServedNode node, String prefix) throws IOException {
        Socket client = new Socket(
                InetAddress.getLoopbackAddress(), node.config.local().http().port());
        try {
            client.getOutputStream().write(prefix.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            // refused
        }
        return client;
    }

    private void cleanUp(Path directory) throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        TestDirectories.delete(directory);
    }
}
