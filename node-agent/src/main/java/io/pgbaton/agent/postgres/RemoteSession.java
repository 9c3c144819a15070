package io.pgbaton.agent.postgres;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A session on another server that is kept between queries, because a login costs more than they do.
public final class RemoteSession implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Sessions sessions;
    private @Nullable Conninfo server;
    private @Nullable Connection connection;

    public RemoteSession(AgentConfig config) {
        this.sessions = Sessions.of(config);
    }

    public <T> T query(Conninfo target, SessionQuery<T> query) throws SQLException {
        if (connection == null || !target.equals(server)) {
            close();
            connection = sessions.open(target, TIMEOUT);
            server = target;
        }
        try {
            return query.run(connection);
        } catch (SQLException e) {
            close();
            throw e;
        }
    }

    @Override
    public void close() {
        Sessions.discard(connection);
        connection = null;
    }
}
