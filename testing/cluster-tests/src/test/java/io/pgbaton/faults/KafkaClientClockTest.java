package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.pgbaton.fleet.hosts.WallClock;
import io.pgbaton.kafka.ClockWatch;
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
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("chaos-faults")
class KafkaClientClockTest {

    @ParameterizedTest
    @ValueSource(strings = {"producer", "admin", "consumer"})
    void reconnectsAfterTheClockIsSetBack(String kind, @TempDir Path directory)
            throws IOException, InterruptedException {
        WallClock.prepare(directory);
        WallClock clock = WallClock.named(kind, directory);
        clock.reset();
        try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            broker.setSoTimeout(60_000);
            List<String> command = new ArrayList<>(clock.commandPrefix());
            command.addAll(List.of(
                    ProcessHandle.current().info().command().orElseThrow(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    Client.class.getName(),
                    "127.0.0.1:" + broker.getLocalPort(),
                    kind));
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
                connection.setSoTimeout(60_000);
                connection.shutdownOutput();
                connection.getInputStream().readAllBytes();
            }
        }
    }

    /// Keeps a client connecting until its standard input ends.
    static final class Client {
        private Client() {}

        public static void main(String[] arguments) throws IOException {
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers",
                    arguments[0],
                    "key.serializer",
                    ByteArraySerializer.class,
                    "value.serializer",
                    ByteArraySerializer.class);
            switch (arguments[1]) {
                case "admin" -> Thread.ofPlatform().daemon().start(() -> administer(settings));
                case "consumer" -> Thread.ofPlatform().daemon().start(() -> consume(settings));
                default -> Producers.create(settings);
            }
            System.in.readAllBytes();
        }

        private static void administer(Map<String, Object> settings) {
            while (true) {
                try (Admin admin = Admin.create(settings);
                        var _ = ClockWatch.of(admin)) {
                    admin.listTopics().names().get();
                } catch (ExecutionException | InterruptedException e) {
                    System.out.println(e.getMessage());
                }
            }
        }

        private static void consume(Map<String, Object> settings) {
            while (true) {
                try (var consumer = new KafkaConsumer<>(
                                settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
                        var _ = ClockWatch.of(consumer)) {
                    consumer.partitionsFor("topic");
                } catch (WakeupException e) {
                    System.out.println(e.getMessage());
                }
            }
        }
    }
}
