package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.pgbaton.fleet.hosts.WallClock;
import io.pgbaton.kafka.Producers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("chaos-faults")
class ProducerClockTest {

    @Test
    void producerReconnectsAfterTheClockIsSetBack(@TempDir Path directory) throws IOException, InterruptedException {
        WallClock.prepare(directory);
        WallClock clock = WallClock.named("producer", directory);
        clock.reset();
        try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            broker.setSoTimeout(60_000);
            List<String> command = new ArrayList<>(clock.commandPrefix());
            command.addAll(List.of(
                    ProcessHandle.current().info().command().orElseThrow(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    Client.class.getName(),
                    "127.0.0.1:" + broker.getLocalPort()));
            Process client = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("client.log").toFile())
                    .start();
            try {
                dropConnections(broker);
                // The step must fall into the backoff, which has grown to about 800 ms.
                Thread.sleep(200);
                clock.jump(Duration.ofHours(-1));

                assertThatCode(() -> dropConnections(broker)).doesNotThrowAnyException();
            } finally {
                client.destroyForcibly();
            }
        }
    }

    private static void dropConnections(ServerSocket broker) throws IOException {
        for (int attempt = 0; attempt < 5; attempt++) {
            try (Socket connection = broker.accept()) {
                connection.shutdownOutput();
                connection.getInputStream().readAllBytes();
            }
        }
    }

    /// Keeps a producer open until its standard input ends.
    static final class Client {
        private Client() {}

        public static void main(String[] arguments) throws IOException {
            try (var _ = Producers.create(Map.of(
                    "bootstrap.servers",
                    arguments[0],
                    "key.serializer",
                    ByteArraySerializer.class,
                    "value.serializer",
                    ByteArraySerializer.class))) {
                System.in.readAllBytes();
            }
        }
    }
}
