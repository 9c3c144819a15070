package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Handles requests that change the cluster's failover policy, and ends a timed pause. These requests are accepted
/// in every phase, because their timing cannot affect a change of primary.
public final class PolicyRequests {

    private PolicyRequests() {}

    static Feasibility check(Situation situation, Request.Wish wish) {
        if (situation.view().phase() instanceof Phase.Unregistered) {
            return Feasibility.refused("the cluster has no primary yet; register one first");
        }
        ClusterPolicy policy = situation.view().policy();
        return switch (wish) {
            case Request.Pause(String _, Instant until) ->
                until != null && !until.isAfter(situation.now().instant())
                        ? Feasibility.refused("the end of the pause, " + until + ", is in the past")
                        : Feasibility.possible("pause automatic failover"
                                + (until == null ? " until it is resumed" : " until " + until));
            case Request.Resume _ ->
                policy.paused().isEmpty()
                        ? Feasibility.refused("automatic failover is not paused")
                        : Feasibility.possible("resume automatic failover");
            case Request.Acknowledge _ ->
                policy.failedOver().filter(last -> !last.acknowledged()).isEmpty()
                        ? Feasibility.refused("there is no failover to acknowledge")
                        : Feasibility.possible("allow the next failover without waiting for minimum-failover-interval");
            case Request.RegisterPrimary _,
                    Request.ReregisterPrimary _,
                    Request.RemoveCluster _,
                    Request.DetachCluster _,
                    Request.AttachCluster _,
                    Request.Switchover _,
                    Request.CloneStandby _,
                    Request.RejoinNode _,
                    Request.AcceptLoss _,
                    Request.RegisterNode _,
                    Request.UnregisterNode _,
                    Request.PromoteStandby _,
                    Request.FollowUpstream _,
                    Request.ServeNode _,
                    Request.LabelCluster _,
                    Request.TagNode _,
                    Request.AdoptPrimary _,
                    Request.StartOperation _,
                    Request.ControlOperation _,
                    Request.CancelSwitchover _,
                    Request.RepeatView _ -> throw new IllegalArgumentException("not a policy request: " + wish);
        };
    }

    static void pause(Situation situation, DecisionBuilder draft, Request request, Request.Pause wish) {
        ClusterPolicy.Pause pause = new ClusterPolicy.Pause(
                request.asked().by(), wish.reason(), situation.now().instant(), wish.until());
        String details = pause.by() + " paused automatic failover"
                + (pause.until() == null ? "" : " until " + pause.until()) + ": " + pause.reason();
        change(
                situation,
                draft,
                situation.view().policy().with(pause),
                new DecisionBuilder.Justification(Reason.PAUSED, details));
        draft.emit(EventDraft.of(EventKind.FAILOVER_PAUSED, details)
                .because(Reason.PAUSED)
                .forRequest(request.id()));
    }

    static void resume(Situation situation, DecisionBuilder draft, Request request) {
        String details = request.asked().by() + " resumed automatic failover";
        unpause(situation, draft, details);
        draft.emit(EventDraft.of(EventKind.FAILOVER_RESUMED, details)
                .because(Reason.RESUMED)
                .forRequest(request.id()));
    }

    static void acknowledge(Situation situation, DecisionBuilder draft, Request request) {
        ClusterPolicy policy = situation.view().policy();
        ClusterPolicy.LastFailover last = policy.failedOver().orElseThrow();
        String details = request.asked().by() + " acknowledged the failover of " + last.at();
        change(
                situation,
                draft,
                policy.with(new ClusterPolicy.LastFailover(last.at(), last.term(), true)),
                new DecisionBuilder.Justification(Reason.ACKNOWLEDGED, details));
        draft.emit(EventDraft.of(EventKind.FAILOVER_ACKNOWLEDGED, details)
                .because(Reason.ACKNOWLEDGED)
                .forRequest(request.id()));
    }

    public static void endExpiredPause(Situation situation, DecisionBuilder draft) {
        situation
                .view()
                .policy()
                .paused()
                .filter(pause -> pause.isOver(situation.now().instant()))
                .ifPresent(pause -> {
                    String details = "The pause requested by " + pause.by() + " expired at " + pause.until();
                    unpause(situation, draft, details);
                    draft.emit(
                            EventDraft.of(EventKind.FAILOVER_RESUMED, details).because(Reason.RESUMED));
                });
    }

    private static void unpause(Situation situation, DecisionBuilder draft, String details) {
        if (situation.view().phase() instanceof Phase.Steady) {
            // report any other hold on failover again
            draft.clear(Milestone.of(Milestone.Kind.REFUSAL_REPORTED));
        }
        ClusterPolicy.@Nullable Pause none = null;
        change(
                situation,
                draft,
                situation.view().policy().with(none),
                new DecisionBuilder.Justification(Reason.RESUMED, details));
    }

    private static void change(
            Situation situation, DecisionBuilder draft, ClusterPolicy policy, DecisionBuilder.Justification why) {
        draft.setPolicy(policy);
        draft.phase(situation.view().phase(), why);
    }
}
