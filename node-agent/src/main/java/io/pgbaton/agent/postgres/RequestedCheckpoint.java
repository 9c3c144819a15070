package io.pgbaton.agent.postgres;

import io.pgbaton.agent.concurrent.Pause;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.FutureTask;

/// Runs a checkpoint, and waits for it for as long as the checkpointer works.
public final class RequestedCheckpoint {

    private static final Duration LIMIT = Duration.ofHours(24);

    private RequestedCheckpoint() {}

    /// Fails if the checkpointer is idle for `timeout`.
    public static Postgres.Outcome run(Postgres postgres, DataDirectory directory, Duration timeout)
            throws SQLException {
        IdleTimer checkpointer = IdleTimer.ofCheckpointer(directory);
        try (Connection connection = postgres.connect(timeout)) {
            Statement statement = connection.createStatement();
            statement.execute("SET statement_timeout = 0");
            connection.setNetworkTimeout(Runnable::run, 0);
            FutureTask<Boolean> checkpoint = new FutureTask<>(() -> statement.execute("CHECKPOINT"));
            Thread.ofVirtual().name("checkpoint").start(checkpoint);
            Pause.until(() -> checkpoint.isDone() || checkpointer.isIdleFor(timeout), LIMIT, 20);
            return switch (checkpoint.state()) {
                case SUCCESS -> Postgres.Outcome.done("checkpoint completed");
                case FAILED ->
                    throw new SQLException(checkpoint.exceptionNow().getMessage(), checkpoint.exceptionNow());
                case RUNNING, CANCELLED -> {
                    // An abandoned session would wait for the checkpoint indefinitely.
                    statement.cancel();
                    connection.abort(Runnable::run);
                    yield Postgres.Outcome.failed(
                            "the checkpointer made no progress for " + timeout.toSeconds() + " s");
                }
            };
        }
    }
}
