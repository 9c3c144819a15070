package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import java.util.Optional;

/// The next step of a witness, which has no server and only votes (rule L8).
public sealed interface WitnessStep {

    record Idle() implements WitnessStep {}

    /// Binds the witness to the view's term, which makes it a voter.
    record Adopt(Term term, long view) implements WitnessStep {}

    /// Promises the election's term once the last grant has expired. `freezeCount` counts the freezes read so far.
    record Respond(Decision.Freeze election, long freezeCount) implements WitnessStep {}

    /// Returns the next step. `answered` is the `freezeCount` of the last completed [Respond].
    static WitnessStep next(DecisionLog log, NodeState state, long answered) {
        Optional<Decision.Freeze> election = log.orders().openElection();
        if (election.isPresent()) {
            return answered < log.orders().freezeCount()
                    ? new Respond(election.get(), log.orders().freezeCount())
                    : new Idle();
        }
        ClusterView view = log.view();
        return view.term().isAbove(state.term()) ? new Adopt(view.term(), view.version()) : new Idle();
    }
}
