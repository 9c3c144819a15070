package io.pgbaton.agent.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/// A session that stays open between queries, because a login costs more than they do. It also keeps working after the
/// agent's role was locked out.
public final class KeptSession {

    private static final int VALIDATION_SECONDS = 5;

    private final SessionSupplier opener;
    private @Nullable Connection connection;

    public KeptSession(SessionSupplier opener) {
        this.opener = opener;
    }

    /// Returns the connection, and opens it if needed. Only for a session that one thread uses at a time.
    public Connection get() throws SQLException {
        if (connection == null || connection.isClosed()) {
            connection = opener.borrow();
        }
        return connection;
    }

    /// Lends a working connection to one caller at a time, for short queries.
    public synchronized <T> T query(SessionQuery<T> query) throws SQLException {
        if (connection != null && !connection.isValid(VALIDATION_SECONDS)) {
            close();
        }
        return query.run(get());
    }

    /// Like [#query], for a periodic read. It saves the test of the connection unless the query fails.
    public synchronized <T> T poll(SessionQuery<T> query) throws SQLException {
        try {
            return query.run(get());
        } catch (SQLException _) {
            return query(query);
        }
    }

    public boolean isOpen() {
        return connection != null;
    }

    public synchronized void close() {
        Sessions.discard(connection);
        connection = null;
    }
}
