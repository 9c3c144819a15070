package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the listener's limits on client resource usage, from the client's side.
class ListenerTest {

    private static final String OK = "HTTP/1.1 200";
    private static final int TIMEOUT_MILLIS = 30_000;

    private final List<Socket> clients = new ArrayList<>();

    @AfterEach
    void closeClients() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }

    @Test
    void rejectsHeadersOverEightKilobytes() throws IOException {
        try (HttpListener listener = listener()) {
            assertThat(sendRequest(connect(listener), 8_000)).startsWith(OK);
            assertThat(sendRequest(connect(listener), 8_200)).startsWith("HTTP/1.1 431");
        }
    }

    @Test
    void keepsAtMost64ConnectionsAndAcceptsNewOnes() throws IOException {
        try (HttpListener listener = listener()) {
            for (int client = 0; client < 100; client++) {
                assertThat(sendRequest(connect(listener), 1)).startsWith(OK);
            }

            int kept = 0;
            for (Socket client : clients) {
                if (sendRequest(client, 1).startsWith(OK)) {
                    kept++;
                }
            }
            assertThat(kept).as("connections that are still served").isBetween(1, 64);
        }
    }

    private static HttpListener listener() throws IOException {
        WebRoutes site = new WebRoutes() {
            @Override
            public boolean mayBlock(WebRequest request) {
                return false;
            }

            @Override
            public WebResponse handle(WebRequest request) {
                return WebResponse.text(200, "here\n");
            }
        };
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return HttpListener.start(anyPort, new HttpListener.Access(Optional.empty(), false), site);
    }

    private Socket connect(HttpListener listener) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), listener.port());
        clients.add(client);
        client.setSoTimeout(TIMEOUT_MILLIS);
        return client;
    }

    /// Sends a request with a header of the given size and returns the response head, or an empty string if the
    /// listener closed the connection.
    private static String sendRequest(Socket client, int headerBytes) throws IOException {
        String request = "HEAD / HTTP/1.1\r\nHost: localhost\r\nX-Long: " + "x".repeat(headerBytes) + "\r\n\r\n";
        try {
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            InputStream answer = client.getInputStream();
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                int next = answer.read();
                if (next < 0) {
                    return "";
                }
                head.append((char) next);
            }
            return head.toString();
        } catch (SocketException e) {
            return "";
        }
    }
}
