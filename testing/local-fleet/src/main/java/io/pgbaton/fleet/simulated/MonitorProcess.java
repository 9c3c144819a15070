package io.pgbaton.fleet.simulated;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.ProcessUsage;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// A monitor process started with its regular launcher, against the caller's Kafka and database. It can be killed
/// and restarted.
public final class MonitorProcess implements AutoCloseable {

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

    private final Installation installation;
    private final Path directory = TestDirectories.temporary("monitor");
    private final String options;
    private final int port = FreePort.next();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private Process process;

    /// Starts the monitor with the JVM options in `options`.
    public MonitorProcess(Installation installation, String bootstrapServers, PostgresServer history, String options) {
        this.installation = installation;
        this.options = options;
        try {
            Files.writeString(configuration(), """
                    pgbaton.bus=%s
                    quarkus.http.port=%d
                    quarkus.datasource.jdbc.url=%s
                    quarkus.datasource.username=postgres
                    """.formatted(bootstrapServers, port, history.jdbcUrl()));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot configure a monitor in " + directory, e);
        }
        this.process = launch();
    }

    private Path configuration() {
        return directory.resolve("monitor.properties");
    }

    private Path log() {
        return directory.resolve("monitor.log");
    }

    public void start() {
        process = launch();
    }

    private Process launch() {
        ProcessBuilder builder = new ProcessBuilder(
                        installation.program("pgbaton-monitor"),
                        "-f",
                        configuration().toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().put("JAVA_HOME", installation.javaHome().toString());
        builder.environment().put("PGBATON_JAVA_OPTS", options);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start the monitor", e);
        }
    }

    /// Sends SIGKILL and waits for the process to exit.
    public void kill() {
        process.destroyForcibly();
        Deadline.in(REQUEST_TIMEOUT).await(() -> !process.isAlive());
    }

    public void awaitReady() {
        boolean ready = Deadline.in(READY_TIMEOUT).await(() -> !process.isAlive() || respondsOk("/q/health/ready"));
        if (!ready || !process.isAlive()) {
            throw new FleetException("The monitor did not become ready:\n" + TestDirectories.lastLinesOf(log(), 20));
        }
    }

    private boolean respondsOk(String path) {
        try {
            return send(path).statusCode() == 200;
        } catch (IOException _) {
            return false;
        }
    }

    private HttpResponse<String> send(String path) throws IOException {
        try {
            return client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .timeout(REQUEST_TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted", e);
        }
    }

    public String get(String path) {
        try {
            HttpResponse<String> response = send(path);
            if (response.statusCode() != 200) {
                throw new FleetException("The monitor returned status " + response.statusCode() + " for " + path);
            }
            return response.body();
        } catch (IOException e) {
            throw new FleetException("The monitor did not respond:\n" + TestDirectories.lastLinesOf(log(), 20), e);
        }
    }

    public ProcessUsage usage() {
        return ProcessUsage.of(
                ProcessId.of(process.pid()).orElseThrow(() -> new FleetException("The monitor has exited")));
    }

    public long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        kill();
        TestDirectories.delete(directory);
    }
}
