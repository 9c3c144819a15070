package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Three agents promote, follow, fail over, rewind and clone with only the privileges that `primary register
/// --create-roles` grants. The superuser's login is disabled.
@Tag("operations")
class LeastPrivilegeTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String PASSWORD = "least-privilege";

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters", "1", "--standbys", "2");

    @BeforeAll
    static void configureRole() throws IOException {
        for (int node = 1; node <= 3; node++) {
            Path conf = sandbox.agentConf(node);
            Files.writeString(conf, Files.readString(conf).replace("user=pgbaton ", "user=baton "));
        }
        Files.writeString(sandbox.passfile(), "*:*:*:baton:" + PASSWORD + "\n", StandardOpenOption.APPEND);
    }

    private static Sandbox.Result pgbaton(String... arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--cluster", "orders"));
        return sandbox.pgbaton(all.toArray(String[]::new));
    }

    private static Sandbox.Result succeeds(String... arguments) throws IOException, InterruptedException {
        Sandbox.Result result = pgbaton(arguments);
        assertThat(result.status()).as(result.errors() + result.output()).isZero();
        return result;
    }

    private static void awaitHealthy() {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            Sandbox.Result shown = pgbaton("cluster", "show");
            assertThat(shown.status()).as(shown.output() + shown.errors()).isZero();
            assertThat(shown.output().lines().filter(line -> line.contains("running")))
                    .hasSize(3);
        });
    }

    private static Connection connect(int node, String user) throws SQLException {
        System.setProperty("org.postgresql.pgpassfile", sandbox.passfile().toString());
        return DriverManager.getConnection(sandbox.serverUrl(node) + "?user=" + user);
    }

    private static void execute(int node, String user, String sql) throws SQLException {
        try (Connection connection = connect(node, user);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int primary() throws IOException, InterruptedException {
        return sandbox.get(sandbox.monitorUrl("/api/v1/clusters/orders"))
                .get("primary")
                .asInt();
    }

    private static void killHost(int node) throws IOException, InterruptedException {
        sandbox.run("kill", "orders/n" + node, "--what", "host");
    }

    private static void start(int node) throws IOException, InterruptedException {
        sandbox.run("start", "orders/n" + node);
    }

    private static long guard(int node) throws IOException {
        return Files.readAllLines(sandbox.agentState(node).resolve("guard.pid")).stream()
                .filter(line -> line.startsWith("pid="))
                .map(line -> Long.valueOf(line.substring("pid=".length())))
                .findFirst()
                .orElseThrow();
    }

    /// Returns the guard, the agent, the server and all their descendants.
    private static List<Long> processes(int node) throws IOException {
        Path postmaster = sandbox.dataDirectory(node).resolve("postmaster.pid");
        return Stream.of(
                        guard(node),
                        Long.valueOf(Files.readAllLines(postmaster).getFirst().strip()))
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .flatMap(parent -> Stream.concat(Stream.of(parent), parent.descendants()))
                .map(ProcessHandle::pid)
                .toList();
    }

    private static Sandbox.Result createRoles(int node) throws IOException, InterruptedException {
        return pgbaton(
                "primary",
                "register",
                "--create-roles",
                "-f",
                sandbox.agentConf(node).toString(),
                "--superuser-conninfo",
                "host=127.0.0.1 port=" + sandbox.serverPort(node) + " user=pgbaton dbname=postgres passfile="
                        + sandbox.passfile());
    }

    /// Each step uses the role and the primary that the earlier steps leave.
    @Test
    void agentsManageClusterWithoutSuperuser() throws Exception {
        createsRoleIdempotentlyAndOnlyOnPrimary();
        agentsSwitchToRole();
        promotesFollowsReloadsAndCheckpoints();
        failsOverAndRewindsLostPrimary();
        clonesStandby();
    }

    private static void createsRoleIdempotentlyAndOnlyOnPrimary()
            throws IOException, InterruptedException, SQLException {
        assertThat(List.of(createRoles(1), createRoles(1))).allMatch(result -> result.status() == 0);
        execute(1, "pgbaton", "ALTER ROLE baton PASSWORD '" + PASSWORD + "'");

        Sandbox.Result standby = createRoles(2);
        assertThat(standby.errors()).contains("this server is a standby").hasLineCount(1);
        assertThat(standby.status()).isEqualTo(7);
    }

    /// The agents reload their configuration, and then the superuser's login is disabled.
    private static void agentsSwitchToRole() throws IOException, SQLException, InterruptedException {
        for (int node = 1; node <= 3; node++) {
            Signal.HUP.sendTo(List.of(guard(node)));
        }
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(succeeds("cluster", "show").output().split("user=baton", -1))
                                .hasSize(4));
        execute(1, "pgbaton", "ALTER ROLE pgbaton NOLOGIN");
        try (Connection connection = connect(1, "baton");
                var statement = connection.createStatement();
                var row = statement.executeQuery("SELECT rolsuper FROM pg_roles WHERE rolname = current_user")) {
            row.next();
            assertThat(row.getBoolean(1)).isFalse();
        }
        awaitHealthy();
    }

    private static void promotesFollowsReloadsAndCheckpoints() throws IOException, InterruptedException {
        succeeds("standby", "switchover", "--to", "n2");
        awaitHealthy();
        succeeds("node", "service", "--action=checkpoint", "--node-id", "2");
        succeeds("node", "service", "--action=reload", "--node-id", "3");
    }

    /// The primary writes while its WAL senders are suspended, so it must be rewound later. It is killed
    /// immediately, before the standbys time out and reconnect.
    private static void failsOverAndRewindsLostPrimary() throws IOException, InterruptedException, SQLException {
        List<Long> host = processes(2);
        try (Connection connection = connect(2, "baton");
                var statement = connection.createStatement()) {
            List<Long> senders = new ArrayList<>();
            try (var rows = statement.executeQuery("SELECT pid FROM pg_stat_replication")) {
                while (rows.next()) {
                    senders.add(rows.getLong(1));
                }
            }
            Signal.STOP.sendTo(senders);
            statement.execute("SELECT pg_logical_emit_message(true, 'test', repeat('x', 1000000))");
            Signal.KILL.sendTo(host);
            Signal.KILL.sendTo(senders);
        }
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(primary()).isNotEqualTo(2));

        start(2);

        awaitHealthy();
        assertThat(succeeds("cluster", "event", "--event", "node_rejoin", "--node-id", "2")
                        .output())
                .contains("rewound: ");
    }

    private static void clonesStandby() throws IOException, InterruptedException {
        int standby = primary() == 3 ? 1 : 3;
        killHost(standby);
        TestDirectories.delete(sandbox.dataDirectory(standby));
        start(standby);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                pgbaton("standby", "clone", "--node-id", Integer.toString(standby), "--dry-run")
                                        .status())
                        .isZero());
        succeeds("standby", "clone", "--node-id", Integer.toString(standby));
        awaitHealthy();
    }
}
