package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.FreePort;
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
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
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
        server.user().own(directory);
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
                        binaries.directory(),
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
            Process started = new ProcessBuilder(server.user().command(command))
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

    private static ConditionFactory await(String what) {
        return Awaitility.await(what).atMost(Duration.ofMinutes(3)).pollDelay(Duration.ZERO);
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

    long postmasterPid() {
        return server.processes().postmaster().orElseThrow();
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

    /// A program such as `pg_ctl` outlives the agent, and would keep writing to the node's directory.
    private void killChildPrograms() {
        Process running = agent;
        if (running != null && running.isAlive()) {
            Signal.STOP.sendTo(running.pid());
            running.descendants().forEach(ProcessHandle::destroyForcibly);
        }
    }

    /// Kills the host of a detached node, so that its next agent finds another boot.
    void rebootWhileDetached() throws IOException {
        killHost();
        Path marker = stateDirectory().resolve("detached");
        Files.writeString(marker, Files.readString(marker).replaceFirst("^\\S+", "earlier-boot"));
        startAgent();
    }

    /// Kills the agent and the server, as the loss of their host would.
    void killHost() {
        killAgent();
        server.killAll();
    }

    void awaitLogged(String text) {
        await(text).untilAsserted(() -> assertThat(log()).contains(text));
    }

    /// Waits until `sql` returns `expected`. The server may be down meanwhile.
    void awaitValue(String sql, String expected) {
        await(sql + " on node " + id).ignoreExceptions().until(() -> server.query(sql), expected::equals);
    }

    /// Applies `name = value` with `ALTER SYSTEM` and a reload.
    void set(String assignment) {
        server.execute("ALTER SYSTEM SET " + assignment);
        server.execute("SELECT pg_reload_conf()");
    }

    String startTime() {
        return server.query("SELECT pg_postmaster_start_time()");
    }

    long pidOf(String backendType) {
        return Long.parseLong(
                server.query("SELECT pid FROM pg_stat_activity WHERE backend_type = '" + backendType + "'"));
    }

    void disableWalRetention() {
        set("wal_keep_size = 0");
        awaitValue("SELECT count(*) FROM pg_replication_slots WHERE temporary", "0");
    }

    void writeSegment() {
        server.execute("SELECT pg_logical_emit_message(true, 'test', repeat('x', 1000))");
        server.execute("SELECT pg_switch_wal()");
        server.execute("CHECKPOINT");
    }

    /// Makes this primary remove all WAL that it has written so far.
    void recycleWal() {
        String before = server.query("SELECT pg_walfile_name(pg_current_wal_lsn())");
        await("the WAL to be recycled").until(() -> {
            writeSegment();
            return !hasSegment(before);
        });
    }

    boolean hasSegment(String segment) {
        return server.query("SELECT count(*) FROM pg_ls_waldir() WHERE name = '" + segment + "'")
                .equals("1");
    }

    /// Creates a directory of the server's user next to the data directory.
    Path createDirectory(String name) {
        Path created = TestDirectories.create(server.dataDirectory().resolveSibling(name));
        server.user().own(created);
        return created;
    }

    /// Creates a password file, and adds it to the agent's configuration.
    void usePasswords(String lines) throws IOException {
        Path passfile = Files.writeString(directory.resolve("passfile"), lines);
        Files.setPosixFilePermissions(passfile, PosixFilePermissions.fromString("rw-------"));
        server.user().own(passfile);
        configure("passfile = '" + passfile + "'");
    }

    /// Returns the deadline of a route (`bus` or `peer`) in the lease file, or 0 without a lease.
    long leaseDeadline(String route) throws IOException {
        try {
            Matcher line = Pattern.compile("(?m)^" + route + "=(\\d+)")
                    .matcher(Files.readString(stateDirectory().resolve("lease")));
            return line.find() ? Long.parseLong(line.group(1)) : 0;
        } catch (NoSuchFileException _) {
            return 0;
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
        killChildPrograms();
        killAgent();
        // with a guard, that killed only the guard
        ProcessId.in(stateDirectory().resolve("agent.pid")).ifPresent(leftover -> leftover.send(Signal.KILL));
        server.killAll();
        if (System.getProperty("keep") == null) {
            TestDirectories.delete(directory);
        }
    }
}
