package io.pgbaton.notifier;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/// Runs a notifier in a separate JVM so that it can be killed. It keeps its instance name across restarts.
final class NotifierProcess implements AutoCloseable {

    private final List<String> command;
    private final Path log;
    private Process process;

    /// Starts the process. `directory` holds its subscriptions file and its output.
    NotifierProcess(String servers, String jdbcUrl, String group, Path directory) {
        this.log = directory.resolve("notifier.log");
        this.command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx192m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                NotifierProcess.class.getName(),
                servers,
                jdbcUrl,
                group,
                directory.toString());
        this.process = started();
    }

    private Process started() {
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Sends SIGKILL and starts a new process.
    void killAndStart() {
        close();
        process = started();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path directory = Path.of(arguments[3]);
        String instance = directory.getFileName().toString();
        String subscriptions = Files.readString(directory.resolve("subscriptions.yaml"));
        try (RunningNotifier notifier = new RunningNotifier(arguments[0], arguments[1], directory, subscriptions)) {
            notifier.with("group", arguments[2])
                    .with("instance", instance)
                    .with("look-back", "10m")
                    // Enough attempts to survive repeated kills.
                    .with("retry.waits", "0s,300ms,300ms,1s,1s,2s,2s,5s,5s,10s,10s,1m,5m,10m")
                    // Static membership keeps the partition assignment across a short restart.
                    .withChannel("group.instance.id", instance)
                    .pooled()
                    .start();
            new CountDownLatch(1).await();
        }
    }
}
