package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Has the agents inspect their servers before a planned action stops one (rule P7).
public final class FreshFacts {

    /// After this time, the last report of an agent that has not responded is used.
    public static final Duration TIMEOUT = Duration.ofSeconds(7);

    public static final Milestone SENT = Milestone.of(Milestone.Kind.INSPECTION_SENT);

    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    private FreshFacts() {}

    public static boolean areNeededFor(Request.Wish wish) {
        return (wish instanceof Request.Switchover switchover && switchover.at() == null)
                || (wish instanceof Request.ServeNode serve && serve.action() == ServiceAction.RESTART);
    }

    /// Returns the agents that can respond to an inspection, and have not returned `token`.
    public static List<NodeId> awaited(Situation situation, String token) {
        return situation.view().phase() instanceof Phase.Steady
                        && situation.view().policy().detached() == null
                ? situation.view().members().stream()
                        .map(ClusterView.Member::node)
                        .filter(situation::isReporting)
                        .filter(node -> situation
                                .of(node)
                                .fitness()
                                .filter(fitness -> fitness.answerTo(token).isEmpty())
                                .isPresent())
                        .toList()
                : List.of();
    }

    /// Requests an inspection unless there is a recent one, and returns whether the caller must wait for it.
    public static boolean arePending(Situation situation, DecisionBuilder draft) {
        return arePending(situation, draft, _ -> true);
    }

    static boolean arePending(Situation situation, DecisionBuilder draft, Predicate<MonotonicTime> recentEnough) {
        Optional<MonotonicTime> sent =
                situation.state().memory().when(SENT).filter(recentEnough).filter(_ -> !situation.isDue(SENT, MAX_AGE));
        String token = Long.toHexString(sent.orElse(situation.moment()).nanos());
        if (awaited(situation, token).isEmpty()) {
            return false;
        }
        if (sent.isPresent()) {
            return !situation.isDue(SENT, TIMEOUT);
        }
        draft.mark(SENT);
        draft.command(version -> new Decision.Inspect(
                situation.view().cluster(), version, situation.view().term(), token, null));
        return true;
    }
}
