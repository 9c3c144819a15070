package io.pgbaton.agent.postgres;

import java.sql.Connection;
import java.sql.SQLException;

/// Supplies an open connection.
@FunctionalInterface
public interface SessionSupplier {
    Connection borrow() throws SQLException;
}
