package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Optional;

/// Pure rules for detaching a node and attaching it again (rule C3). They precede all other moves.
final class DetachRules {

    private static final Move UNMANAGED = new Move.Stay("the cluster is detached");

    private DetachRules() {}

    /// Returns empty if the node is managed and stays so.
    static Optional<Move> next(MoveSituation situation) {
        boolean detached = situation.mode() == NodeMode.DETACHED;
        DecisionLog log = situation.log();
        ClusterPolicy.Detached wanted = log.view().policy().detached();
        if (!situation.history().caughtUp()
                || log.view().primary().isEmpty()
                || (detached && wanted != null && !situation.lease().clock().begun())) {
            return Optional.of(UNMANAGED).filter(_ -> detached);
        }
        if (wanted == null) {
            return detached ? Optional.of(attach(situation)) : Optional.empty();
        }
        boolean due = detached
                || wanted.pending() == null
                || (log.isSelfPrimary()
                        && isWritable(situation)
                        && situation.lease().isValid()
                        && !situation.lease().fenceDue());
        return due ? Optional.of(new Move.Detach()) : Optional.empty();
    }

    /// The primary obtains its lease first, because the guard would kill it without one.
    private static Move attach(MoveSituation situation) {
        DecisionLog log = situation.log();
        ClusterView view = log.view();
        if (!log.isSelfPrimary()
                || !isWritable(situation)
                || situation.lease().clock().begun()
                || !situation.state().mayPromote(view.term())) {
            return new Move.Attach();
        }
        return log.supersedes(view.term())
                ? new Move.Stay("waiting for the election to confirm this primary")
                : new Move.Promote(new Decision.Promote(view.cluster(), view.version(), view.term(), log.self(), null));
    }

    private static boolean isWritable(MoveSituation situation) {
        return situation.server().state() == ServerState.RUNNING
                && situation.server().is(Role.PRIMARY);
    }
}
