package io.pgbaton.agent.act.context;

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

    private static final long STEP_MILLIS = 5;
    private static final Duration LONGEST_ANSWER = Duration.ofSeconds(15);

    private final DecisionLogState decisions;
    private final long urgency;

    public MoveScope(DecisionLogState decisions) {
        this.decisions = decisions;
        this.urgency = decisions.urgency();
    }

    public boolean isOver() {
        return decisions.urgency() != urgency;
    }

    /// Runs `task` on a separate thread. Returns empty if the scope is canceled first; the abandoned task then ends
    /// through its own timeouts.
    public <T> Optional<T> ask(Callable<T> question) throws SQLException, IOException {
        FutureTask<T> asked = new FutureTask<>(question);
        Thread.ofVirtual().name("question").start(asked);
        boolean answered = Pause.until(() -> asked.isDone() || isOver(), LONGEST_ANSWER, STEP_MILLIS);
        if (isOver()) {
            return Optional.empty();
        }
        if (!answered) {
            throw new IOException("no response within " + LONGEST_ANSWER.toSeconds() + " s");
        }
        return Optional.of(answer(asked));
    }

    private static <T> T answer(FutureTask<T> asked) throws SQLException, IOException {
        try {
            return asked.get();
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
