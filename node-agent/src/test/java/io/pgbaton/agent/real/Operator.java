package io.pgbaton.agent.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.awaitility.Awaitility;

/// A separate superuser for tests, which is not affected by settings of the agent's role.
final class Operator {

    private Operator() {}

    static void createRole(TestNode primary) {
        primary.server.execute("CREATE ROLE operator SUPERUSER LOGIN");
    }

    static void execute(TestNode node, String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(node));
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /// Rejects replication connections to this server and terminates the open ones.
    static void refuseStandbysOf(TestNode node) throws Exception {
        Path hbaFile = node.server.dataDirectory().resolve("pg_hba.conf");
        Files.write(
                hbaFile,
                Files.readAllLines(hbaFile).stream()
                        .filter(line -> !line.contains("replication"))
                        .toList());
        execute(node, "SELECT pg_reload_conf()");
        Awaitility.await("the end of replication")
                .atMost(Duration.ofSeconds(30))
                .until(() -> {
                    execute(node, "SELECT pg_terminate_backend(pid) FROM pg_stat_replication");
                    return query(node, "SELECT count(*) FROM pg_stat_replication")
                            .equals("0");
                });
    }

    static String query(TestNode node, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(node));
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }

    private static String url(TestNode node) {
        return "jdbc:postgresql://127.0.0.1:" + node.server.port() + "/postgres?user=operator";
    }

    /// Terminates every session of the agent's role, as an agent restart or an operator might.
    static void terminateAgentSessions(TestNode node) throws SQLException {
        execute(
                node,
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                        + " WHERE usename = 'postgres' AND backend_type = 'client backend'");
    }
}
