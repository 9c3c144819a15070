package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Optional;

/// Pure rules that decide when this node must be fenced (rules L3, L4, L7, F8). Used by the [Reconciler].
final class FenceRules {

    private final MoveSituation situation;
    private final DecisionLog log;
    private final ClusterView view;
    private final NodeState state;

    FenceRules(MoveSituation situation) {
        this.situation = situation;
        this.log = situation.log();
        this.view = log.view();
        this.state = situation.state();
    }

    Optional<Move> whileDown() {
        return requested().or(this::releaseAfterCrash).or(this::fenceOldPrimary);
    }

    /// Releases the term if the data directory of a known primary has disappeared. A server that this agent has
    /// never observed may be running elsewhere.
    Optional<Move> withoutData() {
        return situation.server().is(Role.PRIMARY) ? releaseAfterCrash() : Optional.empty();
    }

    Optional<Move> whileStandby() {
        return requested().or(this::markStandbyFenced);
    }

    /// Fences if the lease is about to expire or the guard has already fenced (rule L3), regardless of the state of
    /// the server and the decision log.
    Optional<Move> leaseExpired() {
        LeaseClock lease = situation.lease().clock();
        if (situation.lease().fenceDue()) {
            return Optional.of(Move.Fence.leaseExpired(lease, situation.lease().now()));
        }
        if (lease.begun() && !state.mayWrite(lease.term())) {
            return Optional.of(
                    new Move.Fence(lease.term(), Move.ShutdownMode.AT_ONCE, "the guard fenced term " + state.fenced()));
        }
        boolean writableWithoutLease = situation.server().state() == ServerState.RUNNING
                && situation.server().is(Role.PRIMARY)
                && state.term().isAbove(Term.NONE)
                && !situation.lease().isValid();
        return writableWithoutLease ? Optional.of(withoutLease(highestTermBelow(view.term()))) : Optional.empty();
    }

    /// A server that was writable before it had any lease claims as soon as it is registered, but is fenced if an
    /// election was opened first (rule F9).
    Optional<Move> electionBeforeFirstLease() {
        boolean superseded =
                !situation.lease().isValid() && log.orders().openElection().isPresent();
        return superseded ? Optional.of(withoutLease(view.term())) : Optional.empty();
    }

    private static Move withoutLease(Term upTo) {
        return new Move.Fence(upTo, Move.ShutdownMode.AT_ONCE, "the server is writable without a lease");
    }

    Optional<Move> requested() {
        return log.orders()
                .pending(Decision.Fence.class)
                .filter(fence -> state.mayWrite(fence.term()))
                .map(fence ->
                        new Move.Fence(fence.term(), Move.ShutdownMode.CLEAN, "requested by the failover service"));
    }

    /// Fences a primary whose cluster was removed while it was unreachable (rule C2).
    Optional<Move> afterRemoval() {
        LeaseClock lease = situation.lease().clock();
        return view.wasRemoved() && lease.begun()
                ? Optional.of(new Move.Fence(lease.term(), Move.ShutdownMode.AT_ONCE, "the cluster was removed"))
                : Optional.empty();
    }

    /// Releases the term immediately when the primary's server is down (rule L4).
    private Optional<Move> releaseAfterCrash() {
        return actsAsPrimary()
                ? Optional.of(new Move.Fence(view.term(), Move.ShutdownMode.AT_ONCE, "PostgreSQL is down"))
                : Optional.empty();
    }

    /// Fences a node that went down as primary when another node is primary in a newer term (rule F8).
    private Optional<Move> fenceOldPrimary() {
        boolean old = log.otherPrimary().isPresent()
                && situation.server().is(Role.PRIMARY)
                && state.mayWrite(state.term())
                && view.term().isAbove(state.term());
        return old
                ? Optional.of(new Move.Fence(
                        state.term(),
                        Move.ShutdownMode.AT_ONCE,
                        "another node became primary while this node was unavailable"))
                : Optional.empty();
    }

    /// Fences a primary whose server is in recovery, because it was restarted or a promotion was interrupted (rule
    /// L7). A pending promotion could still make it writable, so the server must stop before the release (rule L4).
    private Optional<Move> markStandbyFenced() {
        return actsAsPrimary()
                ? Optional.of(
                        new Move.Fence(view.term(), Move.ShutdownMode.AT_ONCE, "PostgreSQL restarted as a standby"))
                : Optional.empty();
    }

    private boolean actsAsPrimary() {
        return log.isSelfPrimary()
                && state.mayWrite(view.term())
                && (state.term().equals(view.term()) || hasElectionBeforeAdoption());
    }

    /// Whether an election was opened against a term that this node has not adopted yet (rules F9, F10). A node
    /// that was already primary must still release it. Otherwise a lease of this or an older term would be renewed
    /// by standbys, which would then never promise.
    private boolean hasElectionBeforeAdoption() {
        // The failover service must assume that the primary of the previous term has resumed in this one (rule T1).
        boolean successive =
                state.term().isAbove(Term.NONE) && state.fenced().next().equals(view.term());
        boolean bound = view.reign().timeline() != null
                || successive
                || situation.lease().clock().begun();
        return bound && log.orders().openElection().isPresent();
    }

    Move fenceForOtherPrimary() {
        Term upTo = highestTermBelow(view.term());
        NodeId primary = view.primary().orElseThrow();
        return new Move.Fence(
                upTo,
                Move.ShutdownMode.AT_ONCE,
                view.nameOf(primary) + " is the primary in term " + view.term() + ", but this server was writable");
    }

    /// Returns the term to fence so that a promotion in `next` remains possible, unless the node is already in that
    /// term.
    private Term highestTermBelow(Term next) {
        return Term.highest(state.term(), new Term(Math.max(0, next.value() - 1)));
    }
}
