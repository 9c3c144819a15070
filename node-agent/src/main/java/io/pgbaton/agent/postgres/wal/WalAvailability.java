package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyDual;

/// Checks whether an upstream still has the WAL that a standby needs. Only `START_REPLICATION` gives a reliable
/// result, because segments can be retained by a slot, by `wal_keep_size` or by chance.
public record WalAvailability(Sessions sessions) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// A missing segment is reported on the first read. An upstream with no newer WAL sends nothing.
    private static final long RESPONSE_WAIT_NANOS = Duration.ofSeconds(1).toNanos();

    private static final String UNDEFINED_FILE = "58P01";

    /// Returned for an invalidated slot (`wal_status` is `lost`).
    private static final String NOT_IN_PREREQUISITE_STATE = "55000";

    /// The timeline and LSN of the first byte that is needed.
    public record Position(Timeline timeline, Lsn from) {
        @Override
        public String toString() {
            return from + " on timeline " + timeline;
        }
    }

    /// Returns the upstream's error if it cannot send the WAL, or empty if it can or has nothing to send yet.
    /// Unrelated failures, such as connection or permission errors, are thrown.
    public Optional<String> unavailableReason(Conninfo upstream, Position position) throws SQLException {
        try (Connection connection = sessions.openReplication(upstream, TIMEOUT)) {
            CopyDual stream = connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyDual("START_REPLICATION PHYSICAL " + position.from() + " TIMELINE " + position.timeline());
            long deadline = System.nanoTime() + RESPONSE_WAIT_NANOS;
            while (stream.isActive() && System.nanoTime() < deadline) {
                byte[] message = stream.readFromCopy(false);
                if (message != null && message.length > 0 && message[0] == 'w') {
                    return Optional.empty();
                }
                pause();
            }
            return Optional.empty();
        } catch (SQLException e) {
            if (UNDEFINED_FILE.equals(e.getSQLState()) || NOT_IN_PREREQUISITE_STATE.equals(e.getSQLState())) {
                return Optional.of(messageOf(e));
            }
            throw e;
        }
    }

    private static String messageOf(SQLException e) {
        String message = String.valueOf(e.getMessage());
        return message.lines().findFirst().orElse(message).replaceFirst("^ERROR: ", "");
    }

    private static void pause() {
        try {
            Thread.sleep(5);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
