package io.pgbaton.fleet.chaos.security;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.CliProcess;
import io.pgbaton.fleet.access.SandboxCa;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.run.FleetComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/// Scenarios that rotate a fleet's keys while clients write, as described in docs/security/key-rotation.md. None
/// may cause a failover.
public final class RotationScenarios {

    private static final Duration MAX_NORMAL_GAP = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    /// Components check their credential files every second.
    private static final Duration RELOAD_DELAY = Duration.ofSeconds(3);

    private RotationScenarios() {}

    public static List<Scenario> all() {
        return List.of(
                new Scenario(
                        16,
                        "keys-replaced",
                        "the keys for decisions, heartbeats and the primary's agent are rotated in turn",
                        Expectation.noFailover(MAX_NORMAL_GAP),
                        RotationScenarios::replaceKeys),
                new Scenario(
                        16,
                        "authority-replaced",
                        "the CA is rotated, all certificates are reissued, and the old CA is retired",
                        Expectation.noFailover(MAX_NORMAL_GAP),
                        RotationScenarios::replaceCa),
                new Scenario(
                        16,
                        "password-replaced",
                        "the password of the agents' role is changed, and agents and standbys reconnect",
                        Expectation.noFailover(MAX_NORMAL_GAP),
                        RotationScenarios::replacePassword));
    }

    private static void replaceKeys(Testbed testbed) {
        runSecurityCommand(testbed, "rotate", "decisions", "use");
        runSecurityCommand(testbed, "rotate", "decisions", "finish");
        runSecurityCommand(testbed, "rotate", "heartbeats", "prepare");
        runSecurityCommand(testbed, "rotate", "heartbeats", "use", "--now");
        runSecurityCommand(testbed, "rotate", "heartbeats", "finish", "--now");
        runSecurityCommand(
                testbed,
                "renew",
                testbed.fleet()
                        .folder()
                        .credentials(testbed.primary())
                        .getFileName()
                        .toString(),
                "--now");
        testbed.hold(Duration.ofSeconds(20), Duration.ofSeconds(6));
    }

    private static void replaceCa(Testbed testbed) {
        runSecurityCommand(testbed, "rotate", "authority", "prepare");
        runSecurityCommand(testbed, "rotate", "authority", "use", "--now");
        runSecurityCommand(testbed, "renew", "--now");
        // The history database and the broker have no agent. They load certificates only on a reload or restart.
        testbed.fleet()
                .servers()
                .execute(testbed.fleet().plan().history(), "postgres", List.of("SELECT pg_reload_conf()"));
        FleetComponent broker = testbed.brokers().getFirst();
        broker.kill();
        broker.start();
        testbed.fleet().awaitBrokers();
        testbed.await("the failover service to become ready", testbed.failover()::isReady);
        runSecurityCommand(testbed, "rotate", "authority", "finish", "--now");
        SandboxCa.renewToken(testbed.fleet().folder());
        testbed.fleet().own(testbed.fleet().folder().security());
        testbed.hold(Duration.ofSeconds(20), Duration.ofSeconds(6));
    }

    /// Restores the original password afterward. The fleet's tools know only that one, so the sessions are opened
    /// first.
    private static void replacePassword(Testbed testbed) {
        String first = testbed.fleet().secrets().superuser();
        String second = Secrets.generate().superuser();
        List<Connection> servers = new ArrayList<>();
        try {
            servers.add(open(testbed, testbed.primary()));
            for (NodePlan standby : testbed.standbys()) {
                servers.add(open(testbed, standby));
            }
            try {
                setPassword(testbed, servers.getFirst(), first, second);
                forceReconnects(testbed, servers);
            } finally {
                setPassword(testbed, servers.getFirst(), second, first);
            }
        } catch (SQLException | IOException e) {
            throw new FleetException("Failed to change the password: " + e.getMessage(), e);
        } finally {
            servers.forEach(RotationScenarios::close);
        }
    }

    private static Connection open(Testbed testbed, NodePlan node) throws SQLException {
        Properties login = testbed.fleet().login().postgres(Secrets.SUPERUSER);
        login.setProperty("socketTimeout", Long.toString(TIMEOUT.toSeconds()));
        return DriverManager.getConnection(node.jdbcUrl("postgres"), login);
    }

    private static void close(Connection server) {
        try {
            server.close();
        } catch (SQLException e) {
            // The server has already closed the connection.
        }
    }

    /// Waits longer than a lease between changing the role and the password file, as an operator who updates each
    /// host would.
    private static void setPassword(Testbed testbed, Connection primary, String old, String next)
            throws SQLException, IOException {
        try (Statement sql = primary.createStatement()) {
            sql.execute("ALTER ROLE " + Secrets.SUPERUSER + " PASSWORD '" + next + "'");
        }
        testbed.hold(Duration.ofSeconds(20), Duration.ofSeconds(12));
        Path passfile = testbed.fleet().folder().passfile();
        Files.writeString(passfile, Files.readString(passfile).replace(old, next));
    }

    /// Terminates the open sessions, which would hide a failure to use the new password.
    private static void forceReconnects(Testbed testbed, List<Connection> servers) {
        String agents = "FROM pg_stat_activity WHERE application_name = 'pgbaton-agent'";
        String streaming = "FROM pg_stat_replication WHERE state = 'streaming'";
        for (Connection server : servers) {
            awaitReconnects(testbed, server, agents, 1);
        }
        awaitReconnects(testbed, servers.getFirst(), streaming, servers.size() - 1);
    }

    private static void awaitReconnects(Testbed testbed, Connection server, String sessions, int minimum) {
        String since = queryValue(server, "SELECT now()");
        queryValue(server, "SELECT count(pg_terminate_backend(pid)) " + sessions);
        String countQuery = "SELECT count(*) " + sessions + " AND backend_start > '" + since + "'";
        testbed.await(
                "logins with the new password: " + countQuery,
                () -> Integer.parseInt(queryValue(server, countQuery)) >= minimum);
    }

    private static String queryValue(Connection server, String query) {
        try (Statement sql = server.createStatement();
                ResultSet rows = sql.executeQuery(query)) {
            return rows.next() ? rows.getString(1) : "";
        } catch (SQLException e) {
            throw new FleetException(query + " failed: " + e.getMessage(), e);
        }
    }

    /// Runs `pgbaton security` with the given arguments.
    private static void runSecurityCommand(Testbed testbed, String... arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "security";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        CliProcess.Result result =
                CliProcess.start(testbed.fleet().folder(), all).awaitExit(TIMEOUT);
        testbed.note(String.join(" ", all) + ": " + result);
        testbed.check(result.status() == 0, String.join(" ", all) + ": " + result);
        testbed.hold(RELOAD_DELAY);
    }
}
