package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import java.util.List;
import java.util.Optional;

/// The result of checking whether a request can be executed now.
public sealed interface Feasibility {

    /// `steps` lists what will happen, in order.
    record Possible(List<String> steps) implements Feasibility {
        public Possible {
            steps = List.copyOf(steps);
        }
    }

    /// A precondition is not met, but may be met within seconds.
    record NotYet(Reason reason, String missing) implements Feasibility {}

    record Refused(Reason reason, String why) implements Feasibility {}

    /// Returns why no operation can start in this phase, or empty if the cluster is steady.
    static Optional<Feasibility> checkPhase(Phase phase) {
        return switch (phase) {
            case Phase.Steady _ -> Optional.empty();
            case Phase.Unregistered _ -> Optional.of(refused("the cluster has no primary yet; register one first"));
            case Phase.Halted(var reason, var advice) ->
                Optional.of(refused("the cluster is halted (" + reason.meaning() + "): " + advice));
            case Phase.Stopping _, Phase.Freezing _, Phase.Promoting _ ->
                Optional.of(notYet("a failover or switchover is in progress"));
        };
    }

    static Feasibility possible(String... steps) {
        return new Possible(List.of(steps));
    }

    static Feasibility notYet(String missing) {
        return new NotYet(Reason.REQUEST_REFUSED, missing);
    }

    static Feasibility refused(String why) {
        return new Refused(Reason.REQUEST_REFUSED, why);
    }
}
