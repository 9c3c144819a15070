package io.pgbaton.agent.report;

import io.pgbaton.agent.moves.DecisionLog;
import io.pgbaton.agent.state.DecisionLogState;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Whether this agent may emit events for its node. It may not if another agent is registered for the node (rule
/// D2), because it then observes a different server. That is unknown until the decision log has been read. If Kafka
/// is unavailable, the wait is short, because events are queued anyway.
public final class EventPermission implements BooleanSupplier {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final DecisionLogState book;
    private final String boot;
    private final long since = System.nanoTime();

    /// `boot` is the ID in this agent's reports.
    public EventPermission(DecisionLogState book, String boot) {
        this.book = book;
        this.boot = boot;
    }

    @Override
    public boolean getAsBoolean() {
        DecisionLog log = book.log();
        boolean known = book.isCaughtUp() || System.nanoTime() - since > PATIENCE.toNanos();
        return known && log.view().admits(log.me(), boot);
    }
}
