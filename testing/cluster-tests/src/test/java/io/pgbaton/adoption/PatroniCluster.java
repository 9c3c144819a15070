package io.pgbaton.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/// Three Patroni nodes with etcd and HAProxy on this host. Node 1 starts as the leader.
final class PatroniCluster implements AutoCloseable {

    static final List<Integer> NODES = List.of(1, 2, 3);
    static final String PASSWORD = "s3:cr\\et";
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    final Path directory = TestDirectories.temporary("patroni");
    final PostgresBinaries binaries = PostgresBinaries.find();

    /// HAProxy's port for each health check.
    final Map<String, Integer> proxies = Map.of(
            "primary", FreePort.next(), "replica", FreePort.next(), "sync", FreePort.next(), "async", FreePort.next());

    private final OsUser user = OsUser.forServers();
    private final int etcd = FreePort.next();
    private final int runtimeApi = FreePort.next();
    private final List<Integer> ports = Stream.generate(FreePort::next).limit(6).toList();
    private final Map<Integer, ProcessId> patronis = new HashMap<>();

    void create(boolean synchronous) throws IOException {
        user.own(directory);
        String peer = "http://127.0.0.1:" + FreePort.next();
        start(
                "etcd",
                Map.of(),
                "etcd",
                "--data-dir=" + directory.resolve("etcd"),
                "--listen-client-urls=http://127.0.0.1:" + etcd,
                "--advertise-client-urls=http://127.0.0.1:" + etcd,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer);
        for (int node : NODES) {
            Files.writeString(conf(node), configuration(node, synchronous));
        }
        startPatroni(1);
        awaitStatus(1, "/primary", 200);
        // Patroni keeps the first synchronous standby, whereas pgbaton alone would prefer the lower node ID.
        startPatroni(3);
        awaitStatus(3, synchronous ? "/sync" : "/replica", 200);
        startPatroni(2);
        awaitValue(
                port(1),
                "SELECT string_agg(sync_state, ',' ORDER BY sync_state) FROM pg_stat_replication WHERE state = 'streaming' AND application_name LIKE 'pg-%'",
                synchronous ? "async,sync" : "async,async");
        awaitStatus(2, "/replica", 200);
        awaitStatus(3, "/replica", 200);
        eventually(() -> assertThat(NODES)
                .filteredOn(node -> status(node, "/sync") == 200)
                .hasSize(synchronous ? 1 : 0));
        start(
                "haproxy",
                Map.of(),
                "/usr/sbin/haproxy",
                "-db",
                "-f",
                Files.writeString(directory.resolve("haproxy.cfg"), haproxy()).toString());
    }

    private String configuration(int node, boolean synchronous) {
        return """
        scope: orders
        restapi: {listen: '127.0.0.1:%2$d', connect_address: '127.0.0.1:%2$d'}
        etcd3: {hosts: '127.0.0.1:%3$d'}
        bootstrap:
          initdb: [data-checksums]
          dcs:
            synchronous_mode: %4$s
            synchronous_mode_strict: %4$s
            master_start_timeout: 0
            slots: {barman: {type: physical}}
            postgresql:
              use_pg_rewind: true
              pg_hba: ['local all all peer', 'host all,replication all 127.0.0.1/32 scram-sha-256']
              parameters: {password_encryption: scram-sha-256, unix_socket_directories: '%5$s'}
        postgresql:
          listen: 127.0.0.1:%6$d
          connect_address: 127.0.0.1:%6$d
          data_dir: %5$s/n%1$d
          bin_dir: %7$s
          pgpass: %5$s/pgpass%1$d
          basebackup: [checkpoint: fast]
          authentication:
            superuser: {username: postgres}
            replication: {username: replicator, password: streaming-secret}
        tags: {noloadbalance: false, rack: r%1$d}
        """.formatted(node, apiPort(node), etcd, synchronous, directory, port(node), binaries.directory());
    }

    /// Three failed checks within two seconds close all sessions of a server.
    private String haproxy() {
        StringBuilder text = new StringBuilder(
                "global\n stats socket 127.0.0.1:" + runtimeApi
                        + " level admin\n maxconn 200\ndefaults\n mode tcp\n timeout connect 4s\n timeout check 5s\n timeout client 30m\n timeout server 30m\n");
        proxies.forEach((check, port) -> {
            text.append(
                    "listen " + check + "\n bind 127.0.0.1:" + port + "\n option httpchk OPTIONS /" + check
                            + "\n http-check expect status 200\n default-server inter 3s fastinter 1s fall 3 rise 2 on-marked-down shutdown-sessions\n");
            NODES.forEach(node -> text.append(
                    " server pg-" + node + " 127.0.0.1:" + port(node) + " check port " + apiPort(node) + "\n"));
        });
        return text.toString();
    }

    /// `action` is `enable` or `disable`.
    void setHealthChecks(String action) throws IOException {
        for (String check : proxies.keySet()) {
            for (int node : NODES) {
                assertThat(commandHaproxy(action + " health " + check + "/pg-" + node))
                        .isBlank();
            }
        }
    }

    /// Waits until HAProxy's state of each server matches that server's response.
    void awaitRouting(String check) {
        NODES.forEach(node -> eventually(() -> assertThat(commandHaproxy("show stat"))
                .containsPattern("(?m)^" + check + ",pg-" + node + ",.*,"
                        + (status(node, "/" + check) == 200 ? "UP" : "DOWN") + ",")));
    }

    private String commandHaproxy(String command) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), runtimeApi)) {
            socket.getOutputStream().write((command + "\n").getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    void startPatroni(int node) {
        patronis.put(
                node,
                start(
                        "patroni" + node,
                        Map.of("PATRONI_NAME", "pg-" + node, "PATRONI_SUPERUSER_PASSWORD", PASSWORD),
                        "patroni",
                        conf(node).toString()));
    }

    void stopPatroni(int node) {
        stop(Objects.requireNonNull(patronis.remove(node)));
    }

    static void stop(ProcessId process) {
        process.send(Signal.TERM);
        await().atMost(TIMEOUT).until(() -> !process.isAlive());
    }

    ProcessId start(String name, Map<String, String> environment, String... command) {
        return new DaemonCommand(List.of(command), environment, log(name)).start(user);
    }

    Path log(String name) {
        return directory.resolve(name + ".log");
    }

    String patronictl(String arguments) {
        return ExternalCommand.run(TIMEOUT, List.of(("patronictl -c " + conf(1) + " " + arguments).split(" ", -1)));
    }

    Path conf(int node) {
        return directory.resolve("patroni" + node + ".yml");
    }

    PostgresProcesses server(int node) {
        return new PostgresProcesses(directory.resolve("n" + node));
    }

    List<Long> postmasters() {
        return NODES.stream()
                .map(node -> server(node).postmaster().orElseThrow())
                .toList();
    }

    int port(int node) {
        return ports.get(node - 1);
    }

    int apiPort(int node) {
        return ports.get(node + 2);
    }

    int proxy(String check) {
        return Objects.requireNonNull(proxies.get(check));
    }

    int status(int node, String path) {
        return get(apiPort(node), path).statusCode();
    }

    void awaitStatus(int node, String path, int expected) {
        eventually(() ->
                assertThat(status(node, path)).as("%s of node %d", path, node).isEqualTo(expected));
    }

    static HttpResponse<String> get(int port, String path) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.sendAsync(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                    .timeout(Duration.ofSeconds(20))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .join();
        }
    }

    static String query(int port, String sql) throws SQLException {
        return query("jdbc:postgresql://127.0.0.1:" + port + "/postgres?socketTimeout=30", sql);
    }

    static String query(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "postgres", PASSWORD);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return String.valueOf(row.getString(1));
        }
    }

    static void awaitValue(int port, String sql, String expected) {
        eventually(() -> assertThat(query(port, sql)).as(sql).isEqualTo(expected));
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    /// Kills the processes whose command line names this cluster's directory, and its servers.
    @Override
    public void close() {
        eventually(() -> {
            List<Long> left = Stream.concat(
                            ProcessHandle.allProcesses()
                                    .filter(process -> process.info()
                                            .commandLine()
                                            .orElse("")
                                            .contains(directory.toString()))
                                    .map(ProcessHandle::pid),
                            NODES.stream().flatMap(node -> server(node).all().stream()))
                    .toList();
            Signal.KILL.sendTo(left);
            assertThat(left).isEmpty();
        });
        TestDirectories.delete(directory);
    }
}
