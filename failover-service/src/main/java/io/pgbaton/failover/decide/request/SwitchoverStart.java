package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;

/// Starts a switchover. The poolers pause their clients first, and then the primary is fenced.
public final class SwitchoverStart {

    private SwitchoverStart() {}

    public static void begin(Situation situation, DecisionBuilder draft, Phase.Switchover switchover) {
        String target = switchover.to() == null ? "the best standby" : situation.name(switchover.to());
        String details = situation.primary().equals(switchover.to())
                ? "Restart of primary " + target
                : "Switchover from " + situation.primaryName() + " to " + target;
        draft.phase(
                new Phase.Stopping(switchover),
                new DecisionBuilder.Justification(Reason.SWITCHOVER_REQUESTED, details));
        draft.mark(Milestone.of(Milestone.Kind.SWITCHOVER_STARTED));
        if (!new Poolers(situation).exist()) {
            fence(situation, draft);
        }
    }

    public static void fence(Situation situation, DecisionBuilder draft) {
        draft.mark(Milestone.of(Milestone.Kind.FENCE_SENT));
        draft.command(version -> new Decision.Fence(
                situation.view().cluster(), version, situation.view().term(), situation.primary()));
    }
}
