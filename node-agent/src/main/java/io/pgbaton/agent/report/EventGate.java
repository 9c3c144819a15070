package io.pgbaton.agent.report;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.state.DecisionLogState;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Whether this agent may emit events for its node. It may not if another agent is registered for the node (rule
/// D2), because it then observes a different server. That is unknown until the decision log has been read. If Kafka
/// is unavailable, the wait is short, because events are queued anyway.
public final class EventGate implements BooleanSupplier {

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

    private final DecisionLogState decisions;
    private final String boot;
    private final long since = System.nanoTime();

    /// `boot` is the ID in this agent's reports.
    public EventGate(DecisionLogState decisions, String boot) {
        this.decisions = decisions;
        this.boot = boot;
    }

    @Override
    public boolean getAsBoolean() {
        DecisionLog log = decisions.log();
        boolean known = decisions.isCaughtUp() || System.nanoTime() - since > CATCH_UP_TIMEOUT.toNanos();
        return known && log.view().policy().detached() == null && log.view().admits(log.self(), boot);
    }
}
