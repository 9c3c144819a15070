package io.pgbaton.agent.health;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.contracts.report.ServerState;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.postgresql.PGConnection;

/// Detects the death of the postmaster within milliseconds by blocking on an idle connection, which breaks when the
/// backends exit.
public record PostmasterWatch(Postgres postgres, Observer observer, Duration timeout, Runnable onChange)
        implements Runnable {

    private static final int LISTEN_MILLIS = 30_000;
    /// The connections of a killed postmaster can break just before its process exits.
    private static final Duration EXIT_GRACE = Duration.ofMillis(40);

    private static final long RETRY_MILLIS = 10;
    private static final long IDLE_MILLIS = 200;
    /// Longer, because each rejected attempt adds a line to the server log.
    private static final long REJECTED_RETRY_MILLIS = 1_000;

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            boolean running = observer.last().state() == ServerState.RUNNING;
            boolean watched = running && watchUntilBroken();
            Pause.millis(watched ? RETRY_MILLIS : running ? REJECTED_RETRY_MILLIS : IDLE_MILLIS);
        }
    }

    /// Blocks until the connection breaks. Returns false if it could not be opened.
    private boolean watchUntilBroken() {
        boolean watched = false;
        try (Connection connection = postgres.connect(timeout)) {
            watched = true;
            PGConnection socket = connection.unwrap(PGConnection.class);
            while (!Thread.currentThread().isInterrupted()) {
                socket.getNotifications(LISTEN_MILLIS);
            }
        } catch (SQLException e) {
            Observation before = observer.last();
            if (Pause.until(() -> diedSince(before), EXIT_GRACE, 1)) {
                onChange.run();
            }
            // Otherwise the server is shutting down or rejected the connection, so retry soon.
        }
        return watched;
    }

    private boolean diedSince(Observation before) {
        observer.checkPostmaster();
        return observer.last().differsFrom(before);
    }
}
