package io.pgbaton.agent.postgres;

import java.sql.SQLException;

/// Thrown when a connection reaches a server other than the local one.
public final class WrongServerException extends SQLException {

    private static final long serialVersionUID = 1L;

    WrongServerException(String message) {
        super(message, "08004");
    }
}
