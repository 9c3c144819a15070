package io.pgbaton.agent.real;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A PostgreSQL server and its agent. Settings passed by a test override the defaults.
final class TestNode implements AutoCloseable {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String READY = "Ready to take over";

    final NodeId id;
    final PostgresServer server;
    final int httpPort = FreePort.next();
    final int peerPort = FreePort.next();
    private final Path directory;
    private final String scheme;
    private @Nullable Process agent;

    TestNode(ClusterId cluster, int id, String bootstrap, List<String> settings, PostgresBinaries binaries) {
        this.id = new NodeId(id);
        this.directory = TestDirectories.temporary("node" + id);
        this.scheme = settings.stream().anyMatch(line -> line.startsWith("credentials =")) ? "https" : "http";
        this.server = PostgresServer.in(directory.resolve("server"), FreePort.next(), binaries);
        OsUser.forServers().own(directory);
        String configuration = """
                node_id = %d
                node_name = 'n%d'
                cluster = '%s'
                conninfo = '%s'
                data_directory = '%s'
                state_directory = '%s'
                bus = '%s'
                http_listen = '127.0.0.1:%d'
                peer_listen = '127.0.0.1:%d'
                pg_bindir = '%s'
                pg_ctl_options = '-o "%s"'
                heartbeat_interval = 200ms
                lease = 3s
                guard = off
                standby_follow_timeout = 10
                """.formatted(
                        id,
                        id,
                        cluster,
                        server.conninfo(),
                        server.dataDirectory(),
                        directory.resolve("state"),
                        bootstrap,
                        httpPort,
                        peerPort,
                        Path.of(server.binaries().program("pg_ctl")).getParent(),
                        server.postgresOptions());
        Map<String, String> lines = new LinkedHashMap<>();
        Stream.concat(configuration.lines(), settings.stream())
                .forEach(line -> lines.put(line.split(" =", 2)[0], line.replace("@conninfo", server.conninfo())));
        try {
            Files.write(configurationFile(), lines.values());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Appends settings to the configuration file. They apply to the next agent that starts.
    void configure(String... settings) {
        try {
            Files.writeString(
                    configurationFile(), String.join("\n", settings) + "\n", java.nio.file.StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Changes the node name for the next agent that starts.
    void rename(String name) {
        reconfigure("node_name", name);
    }

    /// Changes an existing setting for the next agent that starts.
    void reconfigure(String name, String value) {
        try {
            List<String> lines = Files.readAllLines(configurationFile()).stream()
                    .map(line -> line.startsWith(name + " =") ? name + " = '" + value + "'" : line)
                    .toList();
            Files.write(configurationFile(), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path configurationFile() {
        return directory.resolve("agent.conf");
    }

    Path stateDirectory() {
        return directory.resolve("state");
    }

    Path agentLog() {
        return directory.resolve("agent.log");
    }

    String url() {
        return scheme + "://localhost:" + httpPort;
    }

    /// Returns the URL that other agents use.
    String peerUrl() {
        return scheme + "://127.0.0.1:" + peerPort;
    }

    /// Starts the agent, under its guard if the node has one.
    Process startAgent() {
        return start(
                guarded() ? AgentProgram.guarded(configurationFile()) : AgentProgram.commandLine(configurationFile()));
    }

    private boolean guarded() {
        try {
            return Files.readAllLines(configurationFile()).contains("guard = on");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Replaces the agent as the guard does on a reload: the old agent is stopped once the new one is ready.
    void replaceAgent() {
        Process old = java.util.Objects.requireNonNull(agent);
        int ready = log().split(READY, -1).length;
        List<String> command = new ArrayList<>(AgentProgram.commandLine(configurationFile()));
        command.add("--take-over");
        start(command);
        await("the new agent").until(() -> log().split(READY, -1).length > ready);
        old.destroy();
        await("the old agent to exit").until(() -> !old.isAlive());
    }

    private Process start(List<String> command) {
        try {
            Process started = new ProcessBuilder(OsUser.forServers().command(command))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(agentLog().toFile()))
                    .directory(directory.toFile())
                    .start();
            agent = started;
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Rejects replication connections to this server, and returns once none is left.
    void refuseStandbys() {
        String loaded = server.query("SELECT pg_conf_load_time()");
        Path hbaFile = server.dataDirectory().resolve("pg_hba.conf");
        try {
            Files.write(
                    hbaFile,
                    Files.readAllLines(hbaFile).stream()
                            .filter(line -> !line.contains("replication"))
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.execute("SELECT pg_reload_conf()");
        // a session inherits the load time, so a later time shows that the postmaster has reloaded pg_hba.conf
        await("the new rules")
                .until(() -> !server.query("SELECT pg_conf_load_time()").equals(loaded));
        await("the end of replication").until(() -> {
            server.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_replication");
            return server.query("SELECT count(*) FROM pg_stat_replication").equals("0");
        });
    }

    private static org.awaitility.core.ConditionFactory await(String what) {
        return org.awaitility.Awaitility.await(what).atMost(java.time.Duration.ofSeconds(30));
    }

    /// Runs a second agent with the same configuration and returns its exit status.
    int runSecondAgent() {
        Process first = agent;
        try {
            Process second = startAgent();
            boolean exited = second.waitFor(60, TimeUnit.SECONDS);
            return exited ? second.exitValue() : -1;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            agent = first;
        }
    }

    long postmasterPid() throws IOException {
        Path file = server.dataDirectory().resolve("postmaster.pid");
        return Long.parseLong(Files.readAllLines(file).getFirst().strip());
    }

    long agentPid() {
        return java.util.Objects.requireNonNull(agent).pid();
    }

    void killAgent() {
        Process running = agent;
        if (running != null) {
            running.destroyForcibly();
            try {
                running.waitFor(30, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    String log() {
        try {
            return Files.readString(agentLog());
        } catch (IOException e) {
            return "";
        }
    }

    /// Sends a GET request to the agent's HTTP port.
    HttpResponse<String> get(String path) {
        return send(HttpRequest.newBuilder(URI.create(url() + path)).build());
    }

    /// Sends a GET request to the agent's peer port.
    HttpResponse<String> getAsPeer(String path) {
        return send(HttpRequest.newBuilder(URI.create(peerUrl() + path)).build());
    }

    HttpResponse<String> post(String url, String body) {
        return send(HttpRequest.newBuilder(URI.create(url))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build());
    }

    private static HttpResponse<String> send(HttpRequest request) {
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        killAgent();
        // with a guard, that killed only the guard
        ProcessId.in(stateDirectory().resolve("agent.pid")).ifPresent(leftover -> leftover.send(Signal.KILL));
        server.killAll();
        if (System.getProperty("keep") == null) {
            TestDirectories.delete(directory);
        }
    }
}
