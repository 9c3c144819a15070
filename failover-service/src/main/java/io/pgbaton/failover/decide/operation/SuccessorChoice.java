package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.decide.request.RequestCheck;
import io.pgbaton.failover.decide.request.SwitchoverCheck;
import io.pgbaton.failover.decide.state.Situation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Chooses the target of an operation's switchover.
record SuccessorChoice(Situation situation, TaskReadiness checks) {

    /// Returns the standbys that qualify if they are healthy, best first.
    List<NodeId> candidates() {
        return ranked().stream()
                .filter(node -> checks.kind().mustMove() || drawback(node).isEmpty())
                .toList();
    }

    private Optional<String> drawback(NodeId node) {
        return checks.member(node).profile().election().automatic()
                ? situation.fitness().lostSlots(node)
                : Optional.of(situation.name(node) + " has failover=manual");
    }

    /// Explains why there is no candidate although there are standbys.
    Optional<String> whyNone() {
        return ranked().stream().findFirst().filter(_ -> candidates().isEmpty()).flatMap(this::drawback);
    }

    private List<NodeId> ranked() {
        ClusterView view = situation.view();
        return checks.servers()
                .filter(node -> !view.isPrimary(node) && !view.isEvacuated(node) && !staysAsynchronous(node))
                .filter(node -> view.isAtStandbySite(node) || view.isPrimary(situation.upstreamOf(node)))
                .map(checks::member)
                .filter(member -> member.profile().election().priority() > 0)
                .filter(member -> checks.kind().allowsSuccessor(view, member))
                .sorted(Comparator.comparing((ClusterView.Member member) ->
                                situation.fitness().lostSlots(member.node()).isPresent())
                        .thenComparing(SwitchoverCheck.preference(situation)))
                .map(ClusterView.Member::node)
                .toList();
    }

    /// An election chooses only a synchronous standby while there is one (rule F5).
    boolean staysAsynchronous(NodeId node) {
        return !situation.synchronousSets().isEmpty()
                && !situation.view().tagsOf(node).mayBeSynchronous();
    }

    /// Returns the standby that the plan names. It may not be electable or synchronous yet.
    Optional<NodeId> planned() {
        return candidates().stream()
                .filter(node -> obstacleInAdvance(node).isEmpty())
                .filter(node -> situation.synchronousSets().isEmpty()
                        || situation.synchronousRule().allows(situation.view(), situation.primary(), node))
                .findFirst()
                .or(() -> candidates().stream().findFirst());
    }

    Optional<NodeId> best() {
        return planned().filter(node -> objection(node, false).isEmpty());
    }

    Optional<String> obstacleInAdvance(NodeId node) {
        return checks.standbyProblem(node)
                .or(() -> new SwitchoverCheck(situation, new Request.Switchover(node), isRolling())
                        .obstacleInAdvance(node))
                .map(SuccessorChoice::withoutForce);
    }

    private boolean isRolling() {
        return checks.kind().isRollingRestart();
    }

    /// The former primary served the clients a moment ago, so it is not compared with its successor.
    Optional<String> obstacleToReturn(NodeId node) {
        return checks.standbyProblem(node)
                .or(() -> situation.fitness().lostSlots(node))
                .or(() -> objection(node, true));
    }

    Optional<String> obstacle() {
        Optional<NodeId> future = planned().filter(this::becomesSynchronousLater);
        if (future.isPresent()) {
            return obstacleInAdvance(future.get());
        }
        return best().isPresent()
                ? Optional.empty()
                : planned()
                        .flatMap(node -> objection(node, false))
                        .or(this::whyNone)
                        .or(() -> Optional.of("no standby can take over from " + situation.primaryName()));
    }

    /// A selection by priority prefers the target only once the task has reached its switchover (rule P3).
    private boolean becomesSynchronousLater(NodeId node) {
        return situation.managed().overrides().selectsByPriority()
                && TaskPlan.nextPrimary(situation).isEmpty()
                && situation.synchronousSets().stream().anyMatch(set -> !set.has(node))
                && SynchronousSet.mayConfirm(situation, checks.member(node));
    }

    /// An election consults every synchronous set that may be active, including one from before the last promotion.
    private Optional<String> objection(NodeId node, boolean force) {
        return refusal(new Request.Switchover(node, force, null))
                .or(() -> situation.synchronousSets().stream()
                                .allMatch(set -> set.has(node) && !set.has(situation.primary()))
                        ? Optional.empty()
                        : Optional.of(situation.name(node) + " is not a synchronous standby yet"));
    }

    /// Applies the checks of an operator's request, except that an operation cannot be forced.
    Optional<String> refusal(Request.Wish wish) {
        Optional<String> refusal = switch (new RequestCheck(situation, isRolling()).check(wish)) {
            case Feasibility.Possible _ -> Optional.empty();
            case Feasibility.NotYet(var _, String why) -> Optional.of(why);
            case Feasibility.Refused(var _, String why) -> Optional.of(why);
        };
        return refusal.map(SuccessorChoice::withoutForce);
    }

    private static String withoutForce(String why) {
        return why.replaceFirst("; use --force.*", "");
    }
}
