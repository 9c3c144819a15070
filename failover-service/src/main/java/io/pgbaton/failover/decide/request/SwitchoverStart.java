package io.pgbaton.failover.decide.request;

import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SwitchoverEvents;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;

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

    /// Turns the clean shutdown of the primary into a switchover (rule F13). The primary stops in any case, so the
    /// limits of a requested switchover do not apply.
    public static void beginIfPrimaryStops(Situation situation, DecisionBuilder draft) {
        NodeEvidence primary = situation.of(situation.primary());
        if (primary.isStopping()
                && primary.is(NodeCondition.WRITABLE)
                && situation.view().policy().paused().isEmpty()
                && situation.view().members().stream().anyMatch(member -> canTakeOver(situation, member))) {
            Phase.Switchover switchover = ElectionInitiator.shutdownOf(situation.view());
            SwitchoverEvents.step(
                    draft,
                    switchover,
                    "Starting a switchover because " + situation.primaryName() + " is shutting down");
            begin(situation, draft, switchover);
        }
    }

    private static boolean canTakeOver(Situation situation, ClusterView.Member member) {
        NodeEvidence standby = situation.of(member.node());
        return member.electable()
                && member.profile().election().automatic()
                && situation.isReporting(member.node())
                && standby.is(NodeCondition.STREAMING)
                && !standby.isStopping();
    }

    public static void fence(Situation situation, DecisionBuilder draft) {
        draft.mark(Milestone.of(Milestone.Kind.FENCE_SENT));
        draft.command(version -> new Decision.Fence(
                situation.view().cluster(), version, situation.view().term(), situation.primary()));
    }
}
