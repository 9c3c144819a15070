package io.pgbaton.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The agent's tests cover real brokers.
class PlaintextPortCheckTest {

    @ParameterizedTest
    @CsvSource({
        "15030300020250, the port requires TLS: set kafka.security.protocol to SSL or SASL_SSL",
        "485454502f312e31, the service on this port is not a Kafka broker",
        "ffffffff, the service on this port is not a Kafka broker",
        "000001c6,"
    })
    void usesFirstResponseWhileAnotherServerHangs(String response, String expected) throws IOException {
        try (ServerSocket silent = listening();
                ServerSocket responding = listening()) {
            Thread.ofPlatform().daemon().start(() -> respondOnce(responding, response));
            KafkaEndpoint kafka = KafkaEndpoint.plain(addressOf(silent) + "," + addressOf(responding));

            assertThat(PlaintextPortCheck.problem(kafka, "kafka.")).isEqualTo(Optional.ofNullable(expected));
        }
    }

    @Test
    void reportsNothingIfNoServerResponds() throws IOException {
        try (ServerSocket silent = listening();
                Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            KafkaEndpoint kafka =
                    KafkaEndpoint.plain(addressOf(silent) + ",127.0.0.1:" + closed.getLocalPort() + ",no port");

            assertThat(PlaintextPortCheck.problem(kafka, "kafka.")).isEmpty();
        }
    }

    private static ServerSocket listening() throws IOException {
        return new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
    }

    private static String addressOf(ServerSocket socket) {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    private static void respondOnce(ServerSocket server, String hex) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write(HexFormat.of().parseHex(hex));
            client.getInputStream().readAllBytes();
        } catch (IOException _) {
            // the client closed the connection
        }
    }
}
