package io.pgbaton.notifier.deliverylog;

import java.sql.SQLException;

/// Thrown when a query on the history database fails. Deliveries continue regardless.
public final class DeliveryLogException extends Exception {

    private static final long serialVersionUID = 1L;

    DeliveryLogException(Exception cause) {
        super(firstLine(cause), cause);
    }

    /// Whether the database is available but rejected the row (SQLSTATE classes 22 and 23).
    public boolean isRowRejected() {
        return getCause() instanceof SQLException e
                && e.getSQLState() != null
                && (e.getSQLState().startsWith("22") || e.getSQLState().startsWith("23"));
    }

    boolean isDeadlock() {
        return getCause() instanceof SQLException e && "40P01".equals(e.getSQLState());
    }

    private static String firstLine(Exception cause) {
        String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return message.lines().findFirst().orElse("unknown error");
    }
}
