package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.util.Optional;

/// Pure rules for a server in a deliberate point-in-time recovery (rule C1). It neither follows a primary, which would
/// replay WAL beyond the target, nor responds to an election. Used by the [Reconciler].
record RestoreRules(MoveSituation situation) {

    /// Returns empty if the ordinary rules apply.
    Optional<Move> hold() {
        if (!situation.server().restoring() || situation.history().rebuildIncomplete() || isRegistered()) {
            return Optional.empty();
        }
        FenceRules fences = new FenceRules(situation);
        // A signal file without a target leads to an ordinary start.
        Move.Source source =
                situation.log().view().primary().isEmpty() ? new Move.AsConfigured() : new Move.NoUpstream();
        Move waiting = new Move.Stay("point-in-time recovery: waiting for `pgbaton primary register --force`");
        return Optional.of(
                switch (situation.server().state()) {
                    case STOPPED, CRASHED ->
                        fences.whileDown()
                                .or(new ServiceRules(situation)::stopOrResume)
                                .orElse(new Move.Start(source));
                    case RUNNING -> fences.whileStandby().orElse(waiting);
                    case NO_DATA, REBUILDING, STARTING, STOPPING, HUNG -> waiting;
                });
    }

    /// A registration lasts until the node is seen writable, so that an election can repeat a failed promotion.
    private boolean isRegistered() {
        DecisionLog log = situation.log();
        return log.isSelfPrimary() && log.view().reign().held().isEmpty();
    }

    /// Whether a streaming standby must compare histories before a new term makes it electable (rule M2). Its WAL
    /// receiver may hold a dead connection to a server that a restore has replaced. The first term has no earlier
    /// history.
    boolean distrustsStream(NodeId upstream) {
        ClusterView view = situation.log().view();
        return situation.server().upstream().attached()
                && view.isPrimary(upstream)
                && view.term().isAbove(situation.state().term())
                && view.term().isAbove(Term.NONE.next())
                && view.member(situation.log().self())
                        .filter(ClusterView.Member::electable)
                        .isEmpty();
    }
}
