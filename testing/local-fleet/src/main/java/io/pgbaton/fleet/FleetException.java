package io.pgbaton.fleet;

/// A failure of the local fleet that is shown to the user without a stack trace. The message is a single line,
/// unless it quotes a log file.
public final class FleetException extends RuntimeException {

    public FleetException(String message) {
        super(message);
    }

    public FleetException(String message, Throwable cause) {
        super(message, cause);
    }
}
