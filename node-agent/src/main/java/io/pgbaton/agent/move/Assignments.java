package io.pgbaton.agent.move;

import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.contracts.decision.ClusterView;
import java.util.function.BooleanSupplier;

/// The source of this node's [Assignment] for all threads.
public final class Assignments {

    private final boolean hasSource;
    private final BooleanSupplier findsPatroni;
    private final StateDirectory state;
    private final DecisionLogState decisions;
    private final LeaseState leases;
    /// Assumed until the control loop has checked.
    private volatile boolean patroniRuns = true;

    public Assignments(
            boolean hasSource,
            StateDirectory state,
            DecisionLogState decisions,
            LeaseState leases,
            BooleanSupplier findsPatroni) {
        this.hasSource = hasSource;
        this.findsPatroni = findsPatroni;
        this.state = state;
        this.decisions = decisions;
        this.leases = leases;
    }

    public Assignment current() {
        // A log that has been read to its end stays so. The other order could return a part of it.
        boolean caughtUp = decisions.isCaughtUp();
        return of(decisions.log(), caughtUp, () -> patroniRuns);
    }

    ClusterView latestView() {
        return decisions.log().view();
    }

    /// Returns the assignment for a move. Only this searches the host's processes for Patroni.
    public Assignment forMove(DecisionLog log, boolean caughtUp) {
        return of(log, caughtUp, () -> {
            patroniRuns = findsPatroni.getAsBoolean();
            return patroniRuns;
        });
    }

    private Assignment of(DecisionLog log, boolean caughtUp, BooleanSupplier patroni) {
        ClusterView stored = decisions.isOffline() ? leases.facts().view().orElse(null) : null;
        return Assignment.of(
                log,
                leases.durable().current(),
                new Assignment.Facts(caughtUp, stored, state.isDetached(), hasSource),
                patroni);
    }
}
