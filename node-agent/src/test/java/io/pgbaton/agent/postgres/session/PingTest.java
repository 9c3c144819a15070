package io.pgbaton.agent.postgres.session;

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

    private static final byte[] ASKS_FOR_SCRAM = {'R', 0, 0, 0, 23, 0, 0, 0, 10};
    private static final byte[] LETS_IN = {'R', 0, 0, 0, 8, 0, 0, 0, 0};
    private static final byte[] ASKS_FOR_A_PASSWORD = {'R', 0, 0, 0, 8, 0, 0, 0, 3};
    private static final byte[] REFUSES = {'E', 0, 0, 0, 60, 'S', 'F', 'A', 'T'};

    @Test
    void anyResponseMeansServerIsAlive() throws IOException {
        assertThat(answer(REFUSES)).isEqualTo(Ping.Answer.LIVES);
        assertThat(answer(LETS_IN)).isEqualTo(Ping.Answer.LIVES);
        assertThat(answer(ASKS_FOR_SCRAM)).isEqualTo(Ping.Answer.LIVES);
        assertThat(answer(ASKS_FOR_A_PASSWORD)).isEqualTo(Ping.Answer.ASKS_OTHERS);
    }

    @Test
    void reportsServerThatAcceptsButDoesNotRespond() throws IOException {
        assertThat(answer(new byte[0])).isEqualTo(Ping.Answer.SILENT);
    }

    @Test
    void reportsClosedPort() throws IOException {
        InetSocketAddress closed;
        try (ServerSocket free = listening()) {
            closed = address(free);
        }
        assertThat(Ping.at(closed, List.of("user", "u"), Duration.ofSeconds(5))).isEqualTo(Ping.Answer.NOBODY);
    }

    private static Ping.Answer answer(byte[] answer) throws IOException {
        try (ServerSocket server = listening()) {
            Thread.ofVirtual().start(() -> {
                try (Socket asked = server.accept()) {
                    int length = asked.getInputStream().read(new byte[64]);
                    if (length > 0 && answer.length > 0) {
                        asked.getOutputStream().write(answer);
                        asked.getOutputStream().flush();
                    }
                    while (asked.getInputStream().read() >= 0) {
                        // wait until the client disconnects
                    }
                } catch (IOException e) {
                    // the test has finished
                }
            });
            Duration patience = answer.length > 0 ? Duration.ofSeconds(10) : Duration.ofMillis(300);
            return Ping.at(address(server), List.of("user", "u", "database", "d"), patience);
        }
    }

    private static ServerSocket listening() throws IOException {
        return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    private static InetSocketAddress address(ServerSocket server) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort());
    }
}
