package io.pgbaton.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Installation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs `./bench` in a separate process. It moves threads into other network namespaces, and the shared thread pools
/// of a test JVM would inherit those.
final class ChaosProcess implements AutoCloseable {

    static final Path LOGS = Path.of(System.getProperty("pgbaton.test.logs", "target/test-logs"), "chaos");

    /// The limit for one result, including the start of a fleet.
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(2);

    private final List<String> arguments;
    private final Path progress;
    private @Nullable Process process;

    /// The process starts on demand, and writes its progress to a log file called `name`.
    ChaosProcess(String name, List<String> arguments) {
        this.arguments = arguments;
        this.progress = LOGS.resolve(name + ".log");
    }

    /// Sends a line of input, and returns the next line of output as JSON. A process that exits or times out instead
    /// saves the logs of its fleet, and the next call starts another process.
    <T> T request(String line, Class<T> type) throws IOException {
        if (process == null || !process.isAlive()) {
            TestDirectories.create(LOGS);
            process = new ProcessBuilder(command())
                    .redirectError(ProcessBuilder.Redirect.appendTo(progress.toFile()))
                    .start();
        }
        process.outputWriter(UTF_8).append(line).append('\n').flush();
        BufferedReader output = process.inputReader(UTF_8);
        Deadline.in(TIMEOUT).pollingEvery(Duration.ofMillis(100)).awaitWhile(process::isAlive, () -> isReady(output));
        if (!isReady(output)) {
            String cause = process.isAlive() ? "timed out after " + TIMEOUT.toMinutes() + " minutes" : "has no result";
            close();
            throw new AssertionError(
                    line + " " + cause + ". End of " + progress + ":\n" + TestDirectories.lastLinesOf(progress, 30));
        }
        return JsonCodec.mapper().readValue(output.readLine(), type);
    }

    private static boolean isReady(BufferedReader output) {
        try {
            return output.ready();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Terminates the process, which removes its fleet.
    @Override
    public void close() {
        Process running = process;
        process = null;
        if (running != null) {
            running.destroy();
            Deadline.in(EXIT_TIMEOUT).await(() -> !running.isAlive());
            running.destroyForcibly();
        }
    }

    private List<String> command() throws IOException {
        Path target = Installation.repository().resolve("testing/local-fleet/target");
        try (var jars = Files.newDirectoryStream(target, "local-fleet-*.jar")) {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx256m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Dpgbaton.cached=cli,agent,failover",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-Dpgbaton.repository=" + Installation.repository(),
                    "-cp",
                    jars.iterator().next() + ":" + target.resolve("lib") + "/*",
                    "io.pgbaton.fleet.bench.Main"));
            command.addAll(arguments);
            return command;
        }
    }
}
