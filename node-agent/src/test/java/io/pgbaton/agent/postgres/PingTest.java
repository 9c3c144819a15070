package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PingTest {

    private static final byte[] SCRAM_REQUEST = {'R', 0, 0, 0, 23, 0, 0, 0, 10};
    private static final byte[] AUTHENTICATION_OK = {'R', 0, 0, 0, 8, 0, 0, 0, 0};
    private static final byte[] CLEARTEXT_REQUEST = {'R', 0, 0, 0, 8, 0, 0, 0, 3};
    private static final byte[] ERROR_RESPONSE = {'E', 0, 0, 0, 60, 'S', 'F', 'A', 'T'};

    @Test
    void anyResponseMeansServerIsAlive() throws IOException {
        assertThat(answer(ERROR_RESPONSE)).isEqualTo(Ping.Result.RESPONDING);
        assertThat(answer(AUTHENTICATION_OK)).isEqualTo(Ping.Result.RESPONDING);
        assertThat(answer(SCRAM_REQUEST)).isEqualTo(Ping.Result.RESPONDING);
        assertThat(answer(CLEARTEXT_REQUEST)).isEqualTo(Ping.Result.EXTERNAL_AUTHENTICATION);
    }

    @Test
    void reportsServerThatAcceptsButDoesNotRespond() throws IOException {
        assertThat(answer(new byte[0])).isEqualTo(Ping.Result.SILENT);
    }

    @Test
    void reportsClosedPort() throws IOException {
        InetSocketAddress closed;
        try (ServerSocket free = listening()) {
            closed = address(free);
        }
        assertThat(Ping.at(closed, List.of("user", "u"), Duration.ofSeconds(5))).isEqualTo(Ping.Result.NOT_LISTENING);
    }

    private static Ping.Result answer(byte[] answer) throws IOException {
        try (ServerSocket server = listening()) {
            Thread.ofVirtual().start(() -> {
                try (Socket client = server.accept()) {
                    int length = client.getInputStream().read(new byte[64]);
                    if (length > 0 && answer.length > 0) {
                        client.getOutputStream().write(answer);
                        client.getOutputStream().flush();
                    }
                    while (client.getInputStream().read() >= 0) {
                        // wait until the client disconnects
                    }
                } catch (IOException e) {
                    // the test has finished
                }
            });
            Duration timeout = answer.length > 0 ? Duration.ofSeconds(10) : Duration.ofMillis(300);
            return Ping.at(address(server), List.of("user", "u", "database", "d"), timeout);
        }
    }

    private static ServerSocket listening() throws IOException {
        return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    private static InetSocketAddress address(ServerSocket server) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort());
    }
}
