package io.pgbaton.agent.postgres;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Limits the attempts to log in to a server that keeps rejecting the agent. Each costs a TLS handshake and a password
/// hash at the agent's raised priority, which can starve the server and the lease.
final class LoginBackoff {

    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(3).toNanos();

    /// Failed authentication, no `CONNECT` privilege, a missing or closed database, and a connection limit.
    private static final Set<String> REJECTIONS = Set.of("28000", "28P01", "42501", "3D000", "55000", "53300");

    private record Rejection(long postmaster, SQLException error, long first, long latest) {}

    private @Nullable Rejection rejection;

    /// Repeats the last error until the next attempt is due. The pause is as long as the rejections have lasted, up to
    /// a limit.
    synchronized void check(long postmaster, long now) throws SQLException {
        if (rejection != null
                && rejection.postmaster() == postmaster
                && now - rejection.latest() < Math.min(MAX_PAUSE_NANOS, rejection.latest() - rejection.first())) {
            throw rejection.error();
        }
    }

    synchronized void failed(long postmaster, SQLException error, long now) {
        long first = rejection != null && rejection.postmaster() == postmaster ? rejection.first() : now;
        rejection = REJECTIONS.contains(SessionFailure.sqlState(error))
                ? new Rejection(postmaster, error, first, now)
                : null;
    }

    synchronized void succeeded() {
        rejection = null;
    }
}
