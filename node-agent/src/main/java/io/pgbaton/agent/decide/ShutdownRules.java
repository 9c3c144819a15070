package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.contracts.decision.Phase;

/// Pure rules for an agent whose guard has been asked to stop (rule F13).
public final class ShutdownRules {

    /// How long the failover service may take to start a switchover, and then to choose a candidate.
    private static final long RESPONSE_MILLIS = 3_000;

    private ShutdownRules() {}

    /// Whether the node that was the primary must keep running: first for its switchover, and then to serve its WAL
    /// tail. `phaseMillis` counts from the stop request, the last change of phase or the end of the lease.
    public static boolean awaitsSwitchover(DecisionLog log, LeaseClock lease, long now, long phaseMillis) {
        boolean inTime = phaseMillis < RESPONSE_MILLIS;
        return switch (log.view().phase()) {
            case Phase.Steady _ ->
                inTime
                        && lease.kafkaRouteValid(now)
                        && log.view().policy().paused().isEmpty()
                        && !lease.leadership().voters().standbys().isEmpty();
            case Phase.Stopping _ -> inTime || lease.kafkaRouteValid(now);
            case Phase.Freezing _ -> inTime;
            case Phase.Promoting _ -> inTime || !log.isSelfPrimary();
            case Phase.Halted _, Phase.Unregistered _ -> false;
        };
    }

    /// Replaces a move that the shutdown would interrupt.
    static Move restrict(Move move) {
        return move instanceof Move.Start || move instanceof Move.Rejoin || move instanceof Move.Clone
                ? new Move.Stay("shutting down")
                : move;
    }
}
