package io.pgbaton.fleet.chaos.hostile;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.ask.CliProcess;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.folder.Secrets;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.Fleet;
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
final class RotationScenes {

    private static final Duration NO_GAP = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /// Components check their credential files every second.
    private static final Duration SEEN = Duration.ofSeconds(3);

    private RotationScenes() {}

    static List<HostileScene> all() {
        return List.of(
                new HostileScene(
                        "keys-replaced",
                        "the keys for decisions, heartbeats and the primary's agent are rotated in turn",
                        Expectation.noFailover(NO_GAP),
                        RotationScenes::replaceKeys),
                new HostileScene(
                        "authority-replaced",
                        "the CA is rotated, all certificates are reissued, and the old CA is retired",
                        Expectation.noFailover(NO_GAP),
                        RotationScenes::replaceAuthority),
                new HostileScene(
                        "password-replaced",
                        "the password of the agents' role is changed, and agents and standbys reconnect",
                        Expectation.noFailover(NO_GAP),
                        RotationScenes::replacePassword));
    }

    private static void replaceKeys(AttackedFleet attacked) {
        type(attacked, "rotate", "decisions", "use");
        type(attacked, "rotate", "decisions", "finish");
        type(attacked, "rotate", "heartbeats", "prepare");
        type(attacked, "rotate", "heartbeats", "use", "--now");
        type(attacked, "rotate", "heartbeats", "finish", "--now");
        type(
                attacked,
                "renew",
                attacked.fleet()
                        .folder()
                        .credentials(attacked.primary())
                        .getFileName()
                        .toString(),
                "--now");
        attacked.hold(Duration.ofSeconds(20), Duration.ofSeconds(6));
    }

    private static void replaceAuthority(AttackedFleet attacked) {
        type(attacked, "rotate", "authority", "prepare");
        type(attacked, "rotate", "authority", "use", "--now");
        type(attacked, "renew", "--now");
        // The history database and the broker have no agent. They load certificates only on a reload or restart.
        attacked.fleet()
                .servers()
                .execute(attacked.fleet().plan().history(), "postgres", List.of("SELECT pg_reload_conf()"));
        FleetComponent broker = FleetComponent.named(attacked.fleet(), Fleet.brokerName(1))
                .orElseThrow(() -> new FleetException("This fleet has no broker"));
        broker.kill();
        broker.start();
        attacked.await("the failover service to become ready", attacked.failover()::isReady);
        type(attacked, "rotate", "authority", "finish", "--now");
        attacked.hold(Duration.ofSeconds(20), Duration.ofSeconds(6));
    }

    /// Restores the original password afterward. The fleet's tools know only that one, so the sessions are opened
    /// first.
    private static void replacePassword(AttackedFleet attacked) {
        String first = attacked.fleet().secrets().superuser();
        String second = Secrets.make().superuser();
        List<Connection> servers = new ArrayList<>();
        try {
            servers.add(open(attacked, attacked.primary()));
            for (NodePlan standby : attacked.standbys()) {
                servers.add(open(attacked, standby));
            }
            try {
                setPassword(attacked, servers.getFirst(), first, second);
                logInAnew(attacked, servers);
            } finally {
                setPassword(attacked, servers.getFirst(), second, first);
            }
        } catch (SQLException | IOException e) {
            throw new FleetException("Failed to change the password: " + e.getMessage(), e);
        } finally {
            servers.forEach(RotationScenes::close);
        }
    }

    private static Connection open(AttackedFleet attacked, NodePlan node) throws SQLException {
        Properties login = attacked.fleet().login().postgres(Secrets.SUPERUSER);
        login.setProperty("socketTimeout", Long.toString(PATIENCE.toSeconds()));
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
    private static void setPassword(AttackedFleet attacked, Connection primary, String old, String next)
            throws SQLException, IOException {
        try (Statement sql = primary.createStatement()) {
            sql.execute("ALTER ROLE " + Secrets.SUPERUSER + " PASSWORD '" + next + "'");
        }
        attacked.hold(Duration.ofSeconds(20), Duration.ofSeconds(12));
        Path passfile = attacked.fleet().folder().passfile();
        Files.writeString(passfile, Files.readString(passfile).replace(old, next));
    }

    /// Terminates the open sessions, which would hide a failure to use the new password.
    private static void logInAnew(AttackedFleet attacked, List<Connection> servers) {
        String agents = "FROM pg_stat_activity WHERE application_name = 'pgbaton-agent'";
        String streaming = "FROM pg_stat_replication WHERE state = 'streaming'";
        for (Connection server : servers) {
            awaitAnew(attacked, server, agents, 1);
        }
        awaitAnew(attacked, servers.getFirst(), streaming, servers.size() - 1);
    }

    private static void awaitAnew(AttackedFleet attacked, Connection server, String sessions, int least) {
        String since = ask(server, "SELECT now()");
        ask(server, "SELECT count(pg_terminate_backend(pid)) " + sessions);
        String anew = "SELECT count(*) " + sessions + " AND backend_start > '" + since + "'";
        attacked.await("logins with the new password: " + anew, () -> Integer.parseInt(ask(server, anew)) >= least);
    }

    private static String ask(Connection server, String query) {
        try (Statement sql = server.createStatement();
                ResultSet answer = sql.executeQuery(query)) {
            return answer.next() ? answer.getString(1) : "";
        } catch (SQLException e) {
            throw new FleetException(query + " failed: " + e.getMessage(), e);
        }
    }

    /// Runs `pgbaton security` with the given arguments.
    private static void type(AttackedFleet attacked, String... words) {
        String[] all = new String[words.length + 1];
        all[0] = "security";
        System.arraycopy(words, 0, all, 1, words.length);
        CliProcess.Ended ended = CliProcess.type(attacked.fleet().folder(), all).awaitEnd(PATIENCE);
        attacked.note(String.join(" ", all) + ": " + ended);
        attacked.expect(ended.status() == 0, String.join(" ", all) + ": " + ended);
        attacked.hold(SEEN, SEEN);
    }
}
