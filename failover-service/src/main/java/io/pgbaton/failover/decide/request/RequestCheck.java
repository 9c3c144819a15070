package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks the preconditions of a request and describes what it would do.
///
/// @param rolling whether the request is a step of a rolling restart, which orders the changes of limits itself
public record RequestCheck(Situation situation, boolean rolling) {

    public RequestCheck(Situation situation) {
        this(situation, false);
    }

    /// Returns the mildest `accept-loss` request that would be accepted, if any server could then be promoted.
    public Optional<Request.AcceptLoss> acceptLossThatPromotes() {
        PromotionCheck check = new PromotionCheck(situation, null);
        return Stream.of(new Request.AcceptLoss(null), new Request.AcceptLoss(null, true))
                .filter(wish -> check.hasCandidate() && check(wish) instanceof Feasibility.Possible)
                .findFirst();
    }

    /// Checks an operator's request, but first waits for the descriptions that its preconditions read (rule O9).
    public Feasibility checkWhenDescribed(Request.Wish wish) {
        return situation.evidence().nodes().stream()
                .filter(node -> dependsOn(wish, node.node()) && lacksDescription(node))
                .findFirst()
                .map(node -> Feasibility.notYet("the agent of " + situation.name(node.node())
                        + " has not reported its state yet; try again in a few seconds, or check that agent's log"))
                .orElseGet(() -> check(wish));
    }

    /// A request that replaces a lost primary does not wait for the standbys, because its election queries them.
    private boolean dependsOn(Request.Wish wish, NodeId node) {
        return switch (wish) {
            case Request.Pause _,
                    Request.Resume _,
                    Request.Acknowledge _,
                    Request.CancelSwitchover _,
                    Request.ControlOperation _,
                    Request.LabelCluster _,
                    Request.TagNode _,
                    Request.UnregisterNode _,
                    Request.RepeatView _ -> false;
            case Request.AcceptLoss _, Request.PromoteStandby _ ->
                situation.view().isPrimary(node);
            default -> true;
        };
    }

    /// Ignores nodes that may never have a current description: duplicates, and non-members of a registered cluster.
    private boolean lacksDescription(NodeEvidence node) {
        return node.currentDescription().isEmpty()
                && situation.isReporting(node.node())
                && !node.isDuplicate(situation.moment())
                && (situation.view().phase() instanceof Phase.Unregistered
                        || situation.view().member(node.node()).isPresent());
    }

    public Feasibility check(Request.Wish wish) {
        if (situation.view().version() == 0
                && situation.evidence().storedViews().newest().isPresent()) {
            return Feasibility.notYet("the decision log was lost, and the view of this cluster is not restored yet");
        }
        if (!new DetachRequests(situation).allows(wish)) {
            return Feasibility.refused(DetachRequests.IS_DETACHED);
        }
        return switch (wish) {
            case Request.DetachCluster _ -> checkPrimary().orElseGet(new DetachRequests(situation)::checkDetach);
            case Request.AttachCluster attach ->
                new LifecycleRequests(situation)
                        .checkOtherManager()
                        .orElseGet(() -> new DetachRequests(situation).checkAttach(attach));
            case Request.RegisterPrimary(NodeId node) -> new LifecycleRequests(situation).checkRegister(node);
            case Request.ReregisterPrimary again -> new LifecycleRequests(situation).checkReregister(again);
            case Request.RemoveCluster remove -> new LifecycleRequests(situation).checkRemove(remove);
            case Request.Switchover switchover -> new SwitchoverCheck(situation, switchover, rolling).check();
            case Request.CancelSwitchover _ -> PlannedSwitchover.checkCancel(situation);
            case Request.RegisterNode(NodeId node) -> new MembershipRequests(situation).register(node);
            case Request.UnregisterNode unregister -> new MembershipRequests(situation).unregister(unregister);
            case Request.FollowUpstream follow -> new MembershipRequests(situation).follow(follow);
            case Request.ServeNode serve -> new ServerActionRequests(situation).check(serve, rolling);
            case Request.PromoteStandby(NodeId to) -> new PromotionCheck(situation, to).promote();
            case Request.CloneStandby clone ->
                checkPrimary().orElseGet(() -> new CloneRequests(situation).check(clone));
            case Request.RejoinNode(NodeId node) -> rejoin(node);
            case Request.Pause _, Request.Resume _, Request.Acknowledge _ -> PolicyRequests.check(situation, wish);
            case Request.TagNode tag -> new TagRequests(situation).check(tag);
            case Request.AdoptPrimary adopt -> new LifecycleRequests(situation).checkAdopt(adopt);
            case Request.LabelCluster label -> new LabelRequests(situation).check(label);
            case Request.AcceptLoss accept ->
                new PromotionCheck(situation, accept.to()).acceptLoss(accept.confirmsStopped());
            case Request.StartOperation start -> new OperationRequests(situation).check(start);
            case Request.ControlOperation control -> new OperationRequests(situation).check(control);
            case Request.RepeatView _ -> Feasibility.possible("rewrite the current view to the decision log");
        };
    }

    private Feasibility rejoin(NodeId id) {
        if (situation.view().phase() instanceof Phase.Halted) {
            return situation.isServer(id)
                    ? Feasibility.possible("open a new election that includes " + situation.name(id))
                    : Feasibility.refused("node " + id + " is not a server of this cluster");
        }
        Optional<Feasibility> obstacle = checkPrimary();
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        Optional<ClusterView.Member> member = situation.view().member(id);
        if (member.isEmpty() || member.get().profile().kind() == NodeProfile.Kind.WITNESS) {
            return Feasibility.refused("node " + id + " is not a server of this cluster");
        }
        if (situation.view().isPrimary(id)) {
            return Feasibility.refused(situation.name(id) + " is the primary");
        }
        if (!situation.isReporting(id)) {
            return Feasibility.notYet("no recent heartbeat from the agent of " + situation.name(id));
        }
        if (situation.orders().resting().contains(id)) {
            return Feasibility.refused(situation.name(id)
                    + " was stopped by an operator; start it with `pgbaton node service --action=start`");
        }
        if (situation.of(id).isHung()) {
            return Feasibility.refused(situation.name(id) + ServerActionRequests.HUNG_SERVER_ADVICE);
        }
        // the agent would do nothing, so no event would complete the request
        if (situation.of(id).is(NodeCondition.STREAMING)) {
            return Feasibility.refused(situation.name(id) + " is already a streaming standby");
        }
        return Feasibility.possible("rejoin " + situation.name(id) + " as a standby of " + situation.primaryName());
    }

    /// Returns empty if there is a healthy primary to copy from.
    private Optional<Feasibility> checkPrimary() {
        return Feasibility.checkPhase(situation.view().phase()).or(this::checkPrimaryHealth);
    }

    private Optional<Feasibility> checkPrimaryHealth() {
        boolean healthy = situation.of(situation.primary()).is(NodeCondition.WRITABLE)
                && situation.isReporting(situation.primary());
        return healthy
                ? Optional.empty()
                : Optional.of(Feasibility.notYet("primary " + situation.primaryName() + " is unhealthy"));
    }
}
