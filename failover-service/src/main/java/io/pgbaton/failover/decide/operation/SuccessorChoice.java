package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.decide.request.RequestCheck;
import io.pgbaton.failover.decide.state.Situation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Chooses the target of an operation's switchover.
record SuccessorChoice(Situation situation, TaskReadiness checks) {

    /// Returns the standbys that qualify if they are healthy, best first.
    List<NodeId> candidates() {
        ClusterView view = situation.view();
        OperationAction action = checks.operation().action();
        String location =
                checks.member(situation.primary()).profile().election().location();
        return checks.servers()
                .filter(node -> !view.isPrimary(node) && !view.isEvacuated(node))
                .filter(node -> view.isAtStandbySite(node) == (action instanceof OperationAction.SwitchSite))
                .filter(node -> view.isAtStandbySite(node) || view.isPrimary(situation.upstreamOf(node)))
                .map(checks::member)
                .filter(member -> member.profile().election().priority() > 0)
                .filter(member ->
                        !(action instanceof OperationAction.Evacuate(Place place) && place.contains(member.profile())))
                .sorted(Comparator.comparing((ClusterView.Member member) ->
                                !member.profile().election().automatic())
                        .thenComparing(member -> -member.profile().election().priority())
                        .thenComparing(member ->
                                !member.profile().election().location().equals(location))
                        .thenComparing(ClusterView.Member::node))
                .map(ClusterView.Member::node)
                .toList();
    }

    Optional<NodeId> best() {
        return candidates().stream().filter(node -> objection(node).isEmpty()).findFirst();
    }

    Optional<String> obstacle() {
        return best().isPresent()
                ? Optional.empty()
                : candidates().stream()
                        .findFirst()
                        .flatMap(this::objection)
                        .or(() -> Optional.of("no standby can take over from " + situation.primaryName()));
    }

    /// An election consults every synchronous set that may be active, including one from before the last promotion.
    private Optional<String> objection(NodeId node) {
        return refusal(new Request.Switchover(node))
                .or(() -> situation.synchronousSets().stream()
                                .allMatch(set -> set.has(node) && !set.has(situation.primary()))
                        ? Optional.empty()
                        : Optional.of(situation.name(node) + " is not a synchronous standby yet"));
    }

    /// Applies the checks of an operator's request, except that an operation cannot be forced.
    Optional<String> refusal(Request.Wish wish) {
        Optional<String> refusal = switch (new RequestCheck(situation).check(wish)) {
            case Feasibility.Possible _ -> Optional.empty();
            case Feasibility.NotYet(var _, String why) -> Optional.of(why);
            case Feasibility.Refused(var _, String why) -> Optional.of(why);
        };
        return refusal.map(why -> why.replaceFirst("; use --force.*", ""));
    }
}
