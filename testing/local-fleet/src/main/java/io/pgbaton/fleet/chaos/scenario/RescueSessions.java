package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/// Opens database sessions that work while the agents' role is locked out.
final class RescueSessions {

    private static final String RESCUER = "rescuer";
    private static final int MAX_CONNECTIONS = 200;

    private final Testbed testbed;
    private final List<Connection> idle = new ArrayList<>();

    RescueSessions(Testbed testbed) {
        this.testbed = testbed;
    }

    /// The password of the agents' role.
    String password() {
        return testbed.fleet().secrets().superuser();
    }

    /// Creates a second superuser.
    void createRescueRole() {
        testbed.fleet()
                .servers()
                .execute(
                        testbed.primary(),
                        "postgres",
                        List.of(
                                "DROP ROLE IF EXISTS " + RESCUER,
                                "CREATE ROLE " + RESCUER + " SUPERUSER LOGIN PASSWORD '" + password() + "'"));
    }

    /// Runs `statement` as the second superuser on the current primary.
    void rescue(String statement) {
        testbed.await(
                "a primary on which to run " + statement.replace(password(), "…"),
                () -> testbed.cluster().nodes().stream().anyMatch(node -> tryToRun(node, statement)));
    }

    /// Allows connections to the agents' database again.
    void reopenDatabase() {
        allowDatabase(true);
    }

    void closeDatabase() {
        allowDatabase(false);
    }

    /// Connects to another database, because a session cannot disallow connections to its own.
    private void allowDatabase(boolean allowed) {
        testbed.fleet()
                .servers()
                .execute(
                        testbed.primary(),
                        Secrets.APP,
                        List.of("ALTER DATABASE postgres ALLOW_CONNECTIONS " + allowed));
    }

    /// Opens idle sessions until the server refuses one.
    void exhaustConnections(NodePlan node) {
        for (int session = 0; session < MAX_CONNECTIONS; session++) {
            try {
                idle.add(open(node, Secrets.SUPERUSER, Secrets.APP));
            } catch (SQLException e) {
                return;
            }
        }
        throw new FleetException(node.label() + " accepts more than " + MAX_CONNECTIONS + " connections");
    }

    void freeConnections() {
        for (Connection connection : idle) {
            try {
                connection.close();
            } catch (SQLException e) {
                // The server has already closed the connection.
            }
        }
        idle.clear();
    }

    private boolean tryToRun(NodePlan node, String statement) {
        try (Connection connection = open(node, RESCUER, "postgres");
                Statement sql = connection.createStatement()) {
            sql.execute(statement);
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private Connection open(NodePlan node, String user, String database) throws SQLException {
        Properties properties = testbed.fleet().login().postgres(user);
        properties.setProperty("connectTimeout", "2");
        properties.setProperty("socketTimeout", "5");
        return DriverManager.getConnection(node.jdbcUrl(database), properties);
    }
}
