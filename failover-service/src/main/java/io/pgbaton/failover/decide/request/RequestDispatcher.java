package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.election.ElectionCommands;
import io.pgbaton.failover.decide.membership.FollowCommands;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.ServiceMemory;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SwitchoverEvents;
import java.time.Duration;
import java.util.List;

/// Accepts or refuses pending requests, one at a time. Every request gets an event as its response.
public final class RequestDispatcher {

    /// How long a request waits for a temporary condition, such as a missing node description or an open election.
    private static final Duration PRECONDITION_TIMEOUT = Duration.ofSeconds(15);

    /// A request of this age was sent while no service was running, and its sender has stopped waiting.
    private static final Duration EXPIRY = Duration.ofSeconds(60);

    private static final DecisionBuilder.Justification LOSS_ACCEPTED =
            new DecisionBuilder.Justification(Reason.LOSS_ACCEPTED, "an operator accepted that commits may be lost");
    private static final DecisionBuilder.Justification CHOSEN =
            new DecisionBuilder.Justification(Reason.CHOSEN_BY_OPERATOR, "an operator requested the new primary");

    private final Situation situation;
    private final DecisionBuilder draft;

    private RequestDispatcher(Situation situation, DecisionBuilder draft) {
        this.situation = situation;
        this.draft = draft;
    }

    public static void process(Situation situation, DecisionBuilder draft) {
        RequestDispatcher dispatcher = new RequestDispatcher(situation, draft);
        for (ServiceMemory.PendingRequest pending : situation.state().memory().pendingRequests()) {
            if (draft.hasChange()) {
                return;
            }
            dispatcher.process(pending);
        }
    }

    /// Whether a waiting request confirms that the unreachable nodes are stopped (rule O6).
    public static boolean isStopConfirmed(Situation situation) {
        return situation.state().memory().pendingRequests().stream()
                .map(ServiceMemory.PendingRequest::request)
                .filter(request -> !request.asked().dryRun())
                .filter(request ->
                        Duration.between(request.asked().at(), situation.now().instant())
                                        .compareTo(EXPIRY)
                                <= 0)
                .anyMatch(request -> request.wish() instanceof Request.AcceptLoss wish && wish.confirmsStopped());
    }

    private void process(ServiceMemory.PendingRequest pending) {
        Request request = pending.request();
        Duration waited = situation.moment().since(pending.since());
        Duration age = Duration.between(request.asked().at(), situation.now().instant())
                .minus(waited);
        if (age.compareTo(EXPIRY) > 0) {
            refuse(
                    request,
                    Reason.REQUEST_REFUSED,
                    "it expired, because it was sent " + age.toSeconds() + " s before it was read");
            return;
        }
        if (isSuperseded(pending)) {
            Reason reason =
                    request.wish() instanceof Request.Switchover ? Reason.SWITCHOVER_REFUSED : Reason.REQUEST_REFUSED;
            refuse(request, reason, "the primary has changed since the request was sent");
            return;
        }
        if (FreshFacts.areNeededFor(request.wish())
                && FreshFacts.arePending(situation, draft, sent -> sent.compareTo(pending.since()) >= 0)) {
            return;
        }
        switch (new RequestCheck(situation).checkWhenDescribed(request.wish())) {
            case Feasibility.Possible(List<String> steps) -> accept(request, steps);
            case Feasibility.Refused(Reason reason, String why) -> refuse(request, reason, why);
            case Feasibility.NotYet(Reason reason, String missing) -> {
                if (waited.compareTo(PRECONDITION_TIMEOUT) >= 0
                        || request.asked().dryRun()) {
                    refuse(request, reason, missing);
                }
            }
        }
    }

    /// A switchover without a target is meant to move away from the primary at the time of the request. It must not
    /// move a newer primary. Likewise, a confirmation that the primary is stopped does not cover a newer one.
    private boolean isSuperseded(ServiceMemory.PendingRequest pending) {
        Request.Wish wish = pending.request().wish();
        boolean refersToPrimary = (wish instanceof Request.Switchover move && move.to() == null && move.at() == null)
                || (wish instanceof Request.ReregisterPrimary again && again.confirmsStopped())
                || (wish instanceof Request.AcceptLoss accept && accept.confirmsStopped())
                || (wish instanceof Request.RemoveCluster remove && remove.confirmsStopped());
        return refersToPrimary
                && situation
                        .state()
                        .memory()
                        .when(Milestone.of(Milestone.Kind.DECIDED))
                        .filter(chosen -> chosen.compareTo(pending.since()) > 0)
                        .isPresent();
    }

    private void refuse(Request request, Reason reason, String why) {
        draft.settle(request.id());
        draft.emit(EventDraft.of(
                        EventKind.REQUEST_REFUSED,
                        "Request from " + request.asked().by() + " refused: " + why)
                .failed()
                .because(reason)
                .forRequest(request.id()));
    }

    private void accept(Request request, List<String> steps) {
        draft.settle(request.id());
        String plan = String.join("; ", steps);
        String what = request.asked().dryRun() ? " requested a dry run (no changes made): " : " requested: ";
        draft.emit(EventDraft.of(EventKind.REQUEST_ACCEPTED, request.asked().by() + what + plan)
                .forRequest(request.id())
                .with("dry_run", Boolean.toString(request.asked().dryRun())));
        if (!request.asked().dryRun()) {
            execute(request);
        }
    }

    private void execute(Request request) {
        switch (request.wish()) {
            case Request.RegisterPrimary(NodeId node) ->
                new LifecycleRequests(situation).register(draft, request, node);
            case Request.ReregisterPrimary wish ->
                new LifecycleRequests(situation).register(draft, request, wish.node());
            case Request.DetachCluster _ -> new DetachRequests(situation).detach(draft, request);
            case Request.AttachCluster _ -> new DetachRequests(situation).attach(draft, request);
            case Request.RemoveCluster _ -> new LifecycleRequests(situation).remove(draft, request);
            case Request.Switchover wish -> switchOver(request, wish);
            case Request.CancelSwitchover _ -> PlannedSwitchover.cancel(situation, draft, request);
            case Request.RegisterNode _, Request.UnregisterNode _, Request.FollowUpstream _ ->
                new MembershipRequests(situation).execute(draft, request);
            case Request.ServeNode wish -> new ServerActionRequests(situation).execute(draft, request, wish);
            case Request.PromoteStandby(NodeId to) ->
                choose(new Phase.Switchover(request.id(), to, true), CHOSEN, false);
            case Request.CloneStandby wish -> new CloneRequests(situation).execute(draft, request, wish);
            case Request.RejoinNode(NodeId node) -> rejoin(node, request.id());
            case Request.Pause wish -> PolicyRequests.pause(situation, draft, request, wish);
            case Request.Resume _ -> PolicyRequests.resume(situation, draft, request);
            case Request.Acknowledge _ -> PolicyRequests.acknowledge(situation, draft, request);
            case Request.TagNode wish -> new TagRequests(situation).execute(draft, request, wish);
            case Request.AdoptPrimary wish -> new LifecycleRequests(situation).adopt(draft, request, wish);
            case Request.LabelCluster wish -> new LabelRequests(situation).execute(draft, request, wish);
            case Request.AcceptLoss wish -> acceptLoss(request, wish);
            case Request.StartOperation wish -> new OperationRequests(situation).start(draft, request, wish);
            case Request.ControlOperation wish -> new OperationRequests(situation).control(draft, request, wish);
            case Request.RepeatView _ ->
                draft.rewriteView(new DecisionBuilder.Justification(
                        Reason.VIEW_REPEATED, request.asked().by() + " requested a rewrite of the view"));
        }
    }

    private void acceptLoss(Request request, Request.AcceptLoss wish) {
        if (wish.confirmsStopped()) {
            ClusterPolicy policy = situation.view().policy();
            draft.setPolicy(policy.with(policy.leaseTerms().withoutStandalone()));
        }
        choose(
                new Phase.Switchover(request.id(), wish.to(), true),
                LOSS_ACCEPTED,
                wish.confirmsStopped() && new PromotionCheck(situation, wish.to()).dependsOnConfirmation());
    }

    /// Continues an open election under its term, or else opens a new one. `stopped` counts as a release (rule P6).
    private void choose(Phase.Switchover wish, DecisionBuilder.Justification why, boolean stopped) {
        if (situation.view().phase() instanceof Phase.Freezing open) {
            SwitchoverEvents.fail(draft, open.switchover(), why.reason());
            Phase.Freezing next = new Phase.Freezing(open.next(), why.reason(), stopped || open.released(), wish);
            draft.phase(next, why);
            ElectionCommands.sendFreeze(situation, draft, next);
            return;
        }
        boolean released = situation.lease() instanceof LeaseStatus.Released;
        ElectionCommands.open(
                situation,
                draft,
                new Phase.Freezing(situation.nextTerm(), why.reason(), stopped || released, wish),
                why.explanation());
    }

    private void switchOver(Request request, Request.Switchover wish) {
        if (wish.at() != null) {
            PlannedSwitchover.plan(situation, draft, request, wish);
        } else if (situation.view().phase() instanceof Phase.Halted) {
            choose(new Phase.Switchover(request.id(), wish.to(), true), CHOSEN, false);
        } else {
            SwitchoverStart.begin(
                    situation,
                    draft,
                    new Phase.Switchover(request.id(), new SwitchoverCheck(situation, wish).target()));
        }
    }

    private void openNewElection() {
        boolean released = situation.lease() instanceof LeaseStatus.Released;
        ElectionCommands.open(
                situation,
                draft,
                new Phase.Freezing(
                        situation.nextTerm(),
                        released ? Reason.PRIMARY_RELEASED : Reason.PRIMARY_SILENT,
                        released,
                        null),
                "An operator opened a new election");
    }

    private void rejoin(NodeId node, RequestId request) {
        if (situation.view().phase() instanceof Phase.Halted) {
            openNewElection();
        } else {
            FollowCommands.rejoin(situation, draft, node, request);
        }
    }
}
