package io.pgbaton.agent.move;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.state.DecisionLogState;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// The cancellation scope of one move. It is canceled as soon as the decision log has a new command for this node.
/// A move that depends on other nodes then stops, because an election cannot wait for a server that may be down
/// (rule F4).
public final class MoveScope {

    private static final long POLL_MILLIS = 5;
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);

    private final DecisionLogState decisions;
    private final long urgency;

    public MoveScope(DecisionLogState decisions) {
        this.decisions = decisions;
        this.urgency = decisions.urgency();
    }

    public boolean isCancelled() {
        return decisions.urgency() != urgency;
    }

    /// Runs `task` on a separate thread. Returns empty if the scope is canceled first; the abandoned task then ends
    /// through its own timeouts.
    public <T> Optional<T> call(Callable<T> task) throws SQLException, IOException {
        FutureTask<T> future = new FutureTask<>(task);
        Thread.ofVirtual().name("question").start(future);
        boolean completed = Pause.until(() -> future.isDone() || isCancelled(), CALL_TIMEOUT, POLL_MILLIS);
        if (isCancelled()) {
            return Optional.empty();
        }
        if (!completed) {
            throw new IOException("no response within " + CALL_TIMEOUT.toSeconds() + " s");
        }
        return Optional.of(result(future));
    }

    private static <T> T result(FutureTask<T> future) throws SQLException, IOException {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for a response", e);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case SQLException problem -> throw problem;
                case IOException problem -> throw problem;
                case RuntimeException problem -> throw problem;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }
}
