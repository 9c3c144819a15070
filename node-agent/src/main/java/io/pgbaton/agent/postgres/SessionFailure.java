package io.pgbaton.agent.postgres;

import java.io.EOFException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.stream.Stream;
import org.postgresql.util.PSQLException;

/// Classifies a failed session by what happened on the connection, not by error code.
public enum SessionFailure {
    /// The server responded, so it is alive: any SQL error, a failed login or TLS handshake, or an unreadable
    /// client file.
    ANSWERED,
    /// No server was reached or the connection broke: the name does not resolve, nothing is listening, or the
    /// socket was reset. The server may be listening elsewhere.
    UNREACHED,
    /// No response arrived in time.
    TIMED_OUT;

    public static SessionFailure of(SQLException failed) {
        if (causes(failed).anyMatch(SessionFailure::isServerError)) {
            return ANSWERED;
        }
        if (causes(failed).anyMatch(SocketTimeoutException.class::isInstance)) {
            return TIMED_OUT;
        }
        return causes(failed).anyMatch(SessionFailure::isTransport) ? UNREACHED : ANSWERED;
    }

    /// Whether a login failed because of `pg_hba.conf`, the password or the role's privileges.
    public static boolean isLockedOut(SQLException failed) {
        return sqlState(failed).matches("28.*|42501");
    }

    private static boolean isServerError(Throwable cause) {
        return (cause instanceof PSQLException from && from.getServerErrorMessage() != null)
                || cause instanceof WrongServerException;
    }

    private static boolean isTransport(Throwable cause) {
        return cause instanceof SocketException
                || cause instanceof UnknownHostException
                || cause instanceof EOFException;
    }

    /// Returns the exception and its causes, outermost first.
    static Stream<Throwable> causes(Throwable failed) {
        return Stream.iterate(failed, cause -> cause != null, Throwable::getCause)
                .limit(10);
    }

    /// Returns a one-line description, including the root cause that the driver hides.
    public static String describe(SQLException failed) {
        String first = firstLine(String.valueOf(failed.getMessage()));
        String last = causes(failed)
                .skip(1)
                .map(SessionFailure::messageOf)
                .reduce((_, deeper) -> deeper)
                .orElse("");
        int advice = first.indexOf(". Check that the hostname");
        String summary = advice < 0 ? first : first.substring(0, advice);
        return last.isEmpty() || summary.contains(last) ? summary : summary + ": " + last;
    }

    private static String messageOf(Throwable cause) {
        String line = firstLine(String.valueOf(cause.getMessage()));
        return cause instanceof UnknownHostException ? "the host name " + line + " does not resolve" : line;
    }

    private static String firstLine(String message) {
        return Arrays.stream(String.valueOf(message).split("\n", 2)).findFirst().orElse("");
    }

    /// Returns the SQLSTATE of the innermost SQL error, or an empty string.
    public static String sqlState(SQLException failed) {
        return causes(failed)
                .filter(SQLException.class::isInstance)
                .map(cause -> ((SQLException) cause).getSQLState())
                .filter(state -> state != null)
                .reduce((_, deeper) -> deeper)
                .orElse("");
    }
}
