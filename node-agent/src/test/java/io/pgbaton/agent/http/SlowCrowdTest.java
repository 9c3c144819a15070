package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.fleet.process.Folders;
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
    private static final long MOST_HEAP_BYTES = 12_000_000;

    private final List<Socket> crowd = new ArrayList<>();
    private long asked;

    @Test
    void slowClientsUseLittleHeapAndBlockNoGrantsWithoutTls() throws Exception {
        Path folder = Folders.temporary("crowd");
        try (ServedNode node = new ServedNode(folder, "insecure = yes")) {
            staysUsable(node, HttpClient.newHttpClient(), "GET / HTTP/1.1\r\nX-Slow: " + "x".repeat(HEADER_BYTES));
            staysUsable(node, HttpClient.newHttpClient(), "GET / HTTP/1.1\r\nX-Slow: ");
        } finally {
            end(folder);
        }
    }

    @Test
    void slowClientsUseLittleHeapAndBlockNoGrantsWithTls() throws Exception {
        Path folder = Folders.temporary("crowd");
        FleetCertificates fleet = FleetCertificates.in(folder, "prod");
        HttpClient first = ServedNode.client(new LiveCredentials(fleet.node("orders", 1)).context());
        String credentials = "credentials = '" + fleet.node("orders", 2).path() + "'";
        try (ServedNode node = new ServedNode(folder, credentials)) {
            // the start of a handshake, announcing a 512-byte record that never arrives
            staysUsable(node, first, "\u0016\u0003\u0001\u0002\u0000\u0001\u0000\u0001\u00fc\u0003\u0003");
        } finally {
            end(folder);
        }
    }

    private void staysUsable(ServedNode node, HttpClient first, String beginning) throws Exception {
        granted(node, first);
        long before = heap();
        for (int client = 0; client < CLIENTS; client++) {
            crowd.add(unfinished(node, beginning));
            if (client % 50 == 0) {
                granted(node, first);
            }
        }
        assertThat(heap() - before).isLessThan(MOST_HEAP_BYTES);
        granted(node, first);
        await("a response to another client")
                .atMost(Duration.ofSeconds(20))
                .ignoreExceptions()
                .until(() -> ServedNode.get(first, node.front("/replica")).statusCode() == 200);
    }

    private void granted(ServedNode node, HttpClient first) throws Exception {
        assertThat(ServedNode.post(first, node.peers(GrantMessage.PATH), ServedNode.asking(1, ++asked))
                        .body())
                .contains("\"granted\":true");
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /// The server may close the connection, which is acceptable.
    private static Socket unfinished(ServedNode node, String beginning) throws IOException {
        Socket client = new Socket(
                InetAddress.getLoopbackAddress(), node.config.local().http().port());
        try {
            client.getOutputStream().write(beginning.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            // refused
        }
        return client;
    }

    private void end(Path folder) throws IOException {
        for (Socket client : crowd) {
            client.close();
        }
        Folders.delete(folder);
    }
}
