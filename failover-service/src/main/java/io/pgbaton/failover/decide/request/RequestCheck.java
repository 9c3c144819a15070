package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Checks the preconditions of a request and describes what it would do.
public record RequestCheck(Situation situation) {

    public Feasibility check(Request.Wish wish) {
        if (situation.evidence().storedViews().newest().isPresent()) {
            return Feasibility.notYet("the decision log was lost, and the view of this cluster is not restored yet");
        }
        return switch (wish) {
            case Request.RegisterPrimary(NodeId node) -> new LifecycleRequests(situation).checkRegister(node);
            case Request.ReregisterPrimary again -> new LifecycleRequests(situation).checkReregister(again);
            case Request.RemoveCluster remove -> new LifecycleRequests(situation).checkRemove(remove);
            case Request.Switchover switchover -> new SwitchoverCheck(situation, switchover).check();
            case Request.CancelSwitchover _ -> PlannedSwitchover.checkCancel(situation);
            case Request.RegisterNode(NodeId node) -> new MembershipRequests(situation).register(node);
            case Request.UnregisterNode unregister -> new MembershipRequests(situation).unregister(unregister);
            case Request.FollowUpstream follow -> new MembershipRequests(situation).follow(follow);
            case Request.ServeNode serve -> new ServerActionRequests(situation).check(serve);
            case Request.PromoteStandby(NodeId to) -> promote(to);
            case Request.CloneStandby clone ->
                checkPrimary().orElseGet(() -> new CloneRequests(situation).check(clone));
            case Request.RejoinNode(NodeId node) -> rejoin(node);
            case Request.Pause _, Request.Resume _, Request.Acknowledge _ -> PolicyRequests.check(situation, wish);
            case Request.LabelCluster label -> new LabelRequests(situation).check(label);
            case Request.AcceptLoss accept -> acceptLoss(accept.to(), accept.confirmsStopped());
            case Request.StartOperation start -> new OperationRequests(situation).check(start);
            case Request.ControlOperation control -> new OperationRequests(situation).check(control);
            case Request.RepeatView _ -> Feasibility.possible("rewrite the current view to the decision log");
        };
    }

    /// Allowed only if the primary's lease has ended, an election is open or the cluster is halted. A loss is never
    /// accepted while the primary may still write.
    private Feasibility acceptLoss(@Nullable NodeId to, boolean stopConfirmed) {
        if (to != null && !situation.isServer(to)) {
            return Feasibility.refused("node " + to + " is not a server of this cluster");
        }
        String target = to == null ? "the best standby that responds" : situation.name(to);
        Optional<Feasibility> unproven = stopConfirmed && dependsOnExcludedStandby()
                ? new LifecycleRequests(situation).checkStopped(true)
                : Optional.empty();
        boolean mayRun = situation.view().policy().leaseTerms().standalone()
                && !situation.lease().hasCertainlyEnded();
        Feasibility feasible = mayRun && !stopConfirmed
                ? new Feasibility.Refused(
                        Reason.PRIMARY_MAY_BE_RUNNING,
                        Reason.PRIMARY_MAY_BE_RUNNING.meaning() + ": make sure that " + situation.primaryName()
                                + " is stopped, then repeat the command with --unreachable-stopped")
                : Feasibility.possible("promote " + target + ", even if acknowledged commits are lost");
        return switch (situation.view().phase()) {
            case Phase.Unregistered _ -> Feasibility.refused("the cluster has no primary yet; register one first");
            case Phase.Halted _, Phase.Freezing _ -> unproven.orElse(feasible);
            case Phase.Stopping _, Phase.Promoting _ -> Feasibility.notYet("a failover or switchover is in progress");
            case Phase.Steady _ ->
                situation.lease().hasEnded()
                        ? unproven.orElse(feasible)
                        : Feasibility.refused(
                                "primary " + situation.primaryName() + " is not down; use a switchover to replace it");
        };
    }

    /// The primary needs no grant from such a standby, so only an operator's confirmation can end the lease for it
    /// (rule P6).
    boolean dependsOnExcludedStandby() {
        ClusterView view = situation.view();
        boolean hasVoter = view.members().stream()
                .filter(situation::mayVote)
                .map(ClusterView.Member::node)
                .filter(node -> situation.isServer(node) && !view.isPrimary(node) && situation.isReporting(node))
                .flatMap(node -> situation.of(node).heartbeat().stream())
                .anyMatch(heartbeat -> heartbeat.server().state() == ServerState.RUNNING);
        return !hasVoter
                && view.members().stream()
                        .map(ClusterView.Member::node)
                        .filter(situation::isServer)
                        .anyMatch(node -> view.isAtStandbySite(node) || view.isEvacuated(node));
    }

    /// Checks repmgr's `standby promote`, which is allowed only if the primary is down and was not replaced
    /// automatically.
    private Feasibility promote(NodeId to) {
        Optional<ClusterView.Member> member = situation.view().member(to);
        if (member.filter(one -> one.profile().kind() == NodeProfile.Kind.SERVER)
                .isEmpty()) {
            return Feasibility.refused("node " + to + " is not a server of this cluster");
        }
        String name = situation.name(to);
        Feasibility feasible = Feasibility.possible(
                "open a new election",
                "promote " + name + " unless another standby has more WAL; WAL that neither has is lost");
        return switch (situation.view().phase()) {
            case Phase.Unregistered _ -> Feasibility.refused("the cluster has no primary yet; register one first");
            case Phase.Halted _, Phase.Freezing _ -> requireCandidate(to, feasible);
            case Phase.Stopping _, Phase.Promoting _ -> Feasibility.notYet("a failover or switchover is in progress");
            case Phase.Steady _ -> {
                if (situation.lease().hasEnded()) {
                    yield requireCandidate(to, feasible);
                }
                yield Feasibility.refused(
                        situation.view().isPrimary(to)
                                ? name + " is already the primary"
                                : "primary " + situation.primaryName() + " is not down; to replace it, run"
                                        + " `pgbaton standby switchover --to " + name + "`");
            }
        };
    }

    /// If no standby was following the primary when it was lost, the election would wait forever. That case
    /// requires `accept-loss`.
    private Feasibility requireCandidate(NodeId to, Feasibility feasible) {
        boolean isFormer = situation.view().isPrimary(to) || FreezeAnswers.wasPrimary(situation, situation.of(to));
        boolean hasVoter = situation.view().members().stream()
                .anyMatch(member -> !situation.view().isPrimary(member.node()) && situation.mayVote(member));
        return isFormer || hasVoter
                ? feasible
                : Feasibility.refused(
                        situation.name(to) + " was down, detached or had priority 0 when " + situation.primaryName()
                                + " was lost, so it may lack acknowledged commits; run"
                                + " `pgbaton cluster accept-loss --cluster "
                                + situation.view().cluster() + " --to-node-id "
                                + to + (situation.lease().hasCertainlyEnded() ? "" : " --unreachable-stopped")
                                + "` to promote it anyway");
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
