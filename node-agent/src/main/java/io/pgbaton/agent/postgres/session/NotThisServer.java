package io.pgbaton.agent.postgres.session;

import java.sql.SQLException;

/// Thrown when a connection reaches a server other than the local one.
public final class NotThisServer extends SQLException {

    private static final long serialVersionUID = 1L;

    NotThisServer(String words) {
        super(words, "08004");
    }
}
