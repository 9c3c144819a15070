package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.junit.UniqueName;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.notifier.config.SubscriptionsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the example programs and files of the manual's page on consuming events.
@RealKafka
@RealPostgres
@Tag("notifier")
class SubscribeGuideTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w+\\n(?://|#) ([\\w.]+)\\n(.*?)^```$");
    private static final List<String> DEBIANS_PYTHON = List.of("/usr/bin/python3", "python3");

    private static final Map<String, String> FILES = new HashMap<>();

    private final String cluster = UniqueName.startingWith("orders-");
    private final List<Process> programs = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeAll
    static void readGuide() throws IOException {
        String guide = Files.readString(Path.of("..", "docs", "monitoring", "consuming-events.md"));
        BLOCK.matcher(guide).results().forEach(block -> FILES.put(block.group(1), block.group(2)));
    }

    private static String file(String name) {
        return Objects.requireNonNull(FILES.get(name), name + " is missing from the page on consuming events");
    }

    @AfterEach
    void stopPrograms() {
        programs.forEach(Process::destroyForcibly);
    }

    /// Starts an example and returns the file that captures its output.
    private Path started(String file, Map<String, String> environment, List<String> command) throws IOException {
        Files.writeString(directory.resolve(file), file(file));
        Path output = directory.resolve(file + ".out");
        ProcessBuilder program = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        program.environment().putAll(environment);
        programs.add(program.start());
        return output;
    }

    private static List<String> java(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))));
        command.addAll(List.of(arguments));
        return command;
    }

    private static String python() {
        return DEBIANS_PYTHON.stream()
                .filter(python -> ExternalCommand.tryToRun(
                                        Duration.ofSeconds(30), List.of(python, "-c", "import confluent_kafka"))
                                .status()
                        == 0)
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "Python cannot import confluent_kafka; install the package python3-confluent-kafka"));
    }

    @Test
    void exampleProgramsReceiveFailover(KafkaBroker broker, PostgresServer postgres) throws IOException {
        int port = FreePort.next();
        String yaml = file("webhook.yaml")
                .replace(
                        "\"https://orders.example.com/hooks/pgbaton\"",
                        "\"http://127.0.0.1:" + port + "/hooks/pgbaton\", allow-private: true");
        Path receiver = started(
                "HookReceiver.java",
                Map.of("ORDERS_SECRET", ReceivingHook.SECRET),
                java("HookReceiver.java", Integer.toString(port)));
        try (RunningNotifier notifier = new RunningNotifier(broker, postgres.jdbcUrl(), directory, yaml)
                .environment("ORDERS_SECRET", ReceivingHook.SECRET)
                .start()) {
            await().atMost(TIMEOUT).until(notifier::isReady);
            notifier.publish(Events.failover(cluster));
            Map<String, String> kafka = Map.of("KAFKA", broker.bootstrapServers());
            Path inJava = started("TeamEvents.java", kafka, java("TeamEvents.java"));
            Path inPython = started("team_events.py", kafka, List.of(python(), "team_events.py"));

            for (Path output : List.of(receiver, inJava, inPython)) {
                await().atMost(TIMEOUT)
                        .untilAsserted(() ->
                                assertThat(Files.readString(output)).contains(cluster, "n2 is primary, n1 was lost"));
            }
        }
    }

    @Test
    void exampleFilesAreValid() throws Exception {
        SubscriptionsFile notifiers = new SubscriptionsFile(
                directory.resolve("subscriptions.yaml"),
                name -> "ORDERS_SECRET".equals(name) ? ReceivingHook.SECRET : "0123456789abcdef0123456789ABCDEF");
        for (String file : List.of("webhook.yaml", "alerts.yaml", "pagerduty.yaml")) {
            assertThat(notifiers.check(file(file)).directory().endpoints())
                    .as(file)
                    .isNotEmpty();
        }
        Path routes = Files.writeString(directory.resolve("alertmanager.yml"), file("alertmanager.yml"));
        ExternalCommand.Result checked =
                ExternalCommand.tryToRun(Duration.ofSeconds(30), List.of("amtool", "check-config", routes.toString()));
        assertThat(checked.status()).as(checked.output()).isZero();
    }
}
