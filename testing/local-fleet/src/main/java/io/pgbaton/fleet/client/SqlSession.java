package io.pgbaton.fleet.client;

import java.sql.SQLException;

/// A way for an [Application] to run statements: one connection, or a pool.
public interface SqlSession extends AutoCloseable {

    void execute(String sql) throws SQLException;

    /// Releases the connection. The next statement opens a new one.
    void disconnect();

    @Override
    default void close() {
        disconnect();
    }
}
