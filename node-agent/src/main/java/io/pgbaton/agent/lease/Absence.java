package io.pgbaton.agent.lease;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.util.Optional;

/// A grant without a time limit, which a standby gives when it shuts down while the primary has no Kafka route (rule
/// L13). It is stored durably, and keeps the standby from promising until the primary has stopped relying on it.
///
/// @param id distinguishes the absences of one node
public record Absence(Term term, NodeId primary, long id) {

    /// The primary's part in a grant request.
    ///
    /// @param wanted the primary depends on its peer route
    /// @param excused the primary has recorded an absence of this standby
    /// @param ended the absence on which the primary has stopped relying, or zero
    public record Query(boolean wanted, boolean excused, long ended) {}

    /// The standby's part in a response: it is `leaving`, or else it has returned from the absence `id`.
    public record Notice(long id, boolean leaving) {}

    /// Returns the absence that a standby must store before it sends its grant for `request`.
    public static Optional<Absence> after(
            Optional<Absence> stored, Grants.Request request, Query query, boolean stopping, long id) {
        if (stopping) {
            return query.wanted() ? Optional.of(new Absence(request.term(), request.from(), id)) : stored;
        }
        return stored.filter(absence -> absence.id != query.ended());
    }

    /// Returns the notice for `request`. `currentId` is the ID that this agent process gives to an absence.
    public Optional<Notice> noticeFor(Grants.Request request, long currentId) {
        return Optional.of(new Notice(id, id == currentId))
                .filter(_ -> term.equals(request.term()) && primary.equals(request.from()));
    }

    /// Whether the primary may still rely on this absence. It does not in a later term that this node has adopted.
    public boolean binds(NodeState state, ClusterView view) {
        return !state.promised().isAbove(term)
                && (view.isPrimary(primary) || !view.term().isAbove(term));
    }
}
