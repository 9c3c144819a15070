package io.pgbaton.agent.lease;

import io.pgbaton.contracts.id.Term;

/// The node's durable protocol state. It is written to disk before it is acted on or reported. Terms never
/// decrease.
///
/// @param promised the highest term that the node has promised
/// @param fenced the highest term in which it may never write again
/// @param term its current term
/// @param view the version of the view that it has adopted
/// @param keptStopped set when an operator stops the server, and cleared by a start
public record NodeState(Term promised, Term fenced, Term term, long view, boolean keptStopped) {

    public static final NodeState NEW = new NodeState(Term.NONE, Term.NONE, Term.NONE, 0, false);

    /// Whether the node may be promoted in this term, which must be neither below the promised term nor fenced
    /// (rules F7, S2).
    public boolean mayPromote(Term requested) {
        return requested.isAtLeast(promised) && requested.isAbove(fenced);
    }

    /// Whether the node may promise this term (rule F4). Repeating a promise has no effect.
    public boolean mayPromise(Term requested) {
        return requested.isAtLeast(promised);
    }

    /// Whether the server may be writable in this term.
    public boolean mayWrite(Term requested) {
        return requested.isAbove(Term.NONE) && requested.isAbove(fenced);
    }

    /// Whether the node's term is fenced and `now` is newer. The node may have been primary, so it must check for
    /// diverged WAL before it follows.
    public boolean wasFencedBefore(Term now) {
        return term.isAbove(Term.NONE) && !mayWrite(term) && now.isAbove(term);
    }

    public NodeState promise(Term requested) {
        return new NodeState(Term.highest(promised, requested), fenced, term, view, keptStopped);
    }

    /// Fences every term up to `upTo` (rules L3, L4). Only a promotion in a higher term makes the node writable
    /// again.
    public NodeState fence(Term upTo) {
        return new NodeState(promised, Term.highest(fenced, upTo), term, view, keptStopped);
    }

    /// Adopts a term and a view version. The version decreases only if an older view was restored (rule O6).
    public NodeState adopt(Term adopted, long version) {
        Term newTerm = Term.highest(term, adopted);
        return new NodeState(
                Term.highest(promised, newTerm),
                fenced,
                newTerm,
                adopted.isAtLeast(term) ? version : view,
                keptStopped);
    }

    public NodeState withStopped(boolean stopped) {
        return new NodeState(promised, fenced, term, view, stopped);
    }
}
