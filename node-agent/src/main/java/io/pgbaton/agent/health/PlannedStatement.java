package io.pgbaton.agent.health;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.postgresql.PGStatement;

/// Prepares the queries used during an election on the server, so that their plans are cached. Planning over this
/// many system views takes 10 ms, or 40 ms in a new session, far longer than execution.
public final class PlannedStatement {

    /// The first run loads the system catalogs, and the second runs the cached plan.
    private static final int WARM_UP_RUNS = 2;

    private PlannedStatement() {}

    /// Prepares a server-side statement immediately. By default, the driver does so only after five executions.
    public static PreparedStatement prepare(Connection connection, String sql) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        statement.unwrap(PGStatement.class).setPrepareThreshold(1);
        return statement;
    }

    /// Prepares the statement and runs it to warm it up.
    public static PreparedStatement prepareAndWarmUp(Connection connection, String sql) throws SQLException {
        PreparedStatement statement = prepare(connection, sql);
        for (int i = 0; i < WARM_UP_RUNS; i++) {
            try (ResultSet row = statement.executeQuery()) {
                row.next();
            }
        }
        return statement;
    }
}
