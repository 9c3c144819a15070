package io.pgbaton.agent.postgres;

import java.sql.Connection;
import java.sql.SQLException;

/// Reads something through a session that the caller owns.
@FunctionalInterface
public interface SessionQuery<T> {
    T run(Connection connection) throws SQLException;
}
