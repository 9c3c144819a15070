package io.pgbaton.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.agent.tls.FleetTls;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.LiveCredentials;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A primary requests grants several times a second, so connections must be reused.
class PeerConnectionReuseTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    private Path directory = Path.of("");

    private final AtomicInteger connections = new AtomicInteger();

    private PeerHttp http(CredentialsDirectory own) throws IOException {
        AgentConfig config = AgentFile.load(
                        Files.writeString(directory.resolve("agent.conf"), """
                        node_id=1
                        node_name=n1
                        conninfo='host=db1 user=pgbaton'
                        data_directory='/srv/pg'
                        cluster=orders
                        bus='127.0.0.1:9092'
                        credentials='%s'
                        """.formatted(own.path())))
                .config();
        return new PeerHttp(config, config.local().credentials().map(FleetTls::new));
    }

    @Test
    void reusesTlsConnectionAndRefusesPlainText() throws IOException {
        FleetCertificates fleet = FleetCertificates.in(directory, "prod");
        PeerHttp http = http(fleet.node("orders", 1));
        LiveCredentials other = new LiveCredentials(fleet.node("orders", 2));
        try (ServerSocket server =
                other.context().getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> accept(server));
            String location = "//127.0.0.1:" + server.getLocalPort() + "/";
            PeerHttp.Endpoint page = new PeerHttp.Endpoint(new NodeId(2), URI.create("https:" + location));

            for (int request = 0; request < 5; request++) {
                assertThat(http.post(page, TIMEOUT, "{}", Optional.empty()).body())
                        .isEqualTo("{}");
            }
            assertThat(connections).hasValue(1);
            assertThat(http.get(page, TIMEOUT).status()).isEqualTo(200);
            assertThat(connections)
                    .as("a connectivity check opens a new connection")
                    .hasValueGreaterThan(1);

            assertThatThrownBy(() ->
                            http.get(new PeerHttp.Endpoint(new NodeId(2), URI.create("http:" + location)), TIMEOUT))
                    .hasMessageContaining("the peer does not use TLS");
        }
    }

    private void accept(ServerSocket server) {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                connections.incrementAndGet();
                Thread.ofVirtual().start(() -> echo(client));
            } catch (IOException e) {
                // the server socket was closed
            }
        }
    }

    /// Responds with the request body.
    private static void echo(Socket client) {
        try (client;
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                int length = 0;
                for (; line != null && !line.isEmpty(); line = in.readLine()) {
                    length = line.startsWith("Content-Length: ") ? Integer.parseInt(line.substring(16)) : length;
                }
                char[] body = new char[length];
                int read = length == 0 ? 0 : in.read(body);
                client.getOutputStream()
                        .write(("HTTP/1.1 200 OK\r\nContent-Length: " + read + "\r\n\r\n" + new String(body))
                                .getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            // the client disconnected
        }
    }
}
