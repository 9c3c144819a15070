package io.pgbaton.agent.lease;

import io.pgbaton.contracts.id.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The standbys whose [Absence] replaces their grants to this primary (rule L13).
///
/// @param returns the last return of each standby
public record ExcusedStandbys(Set<NodeId> nodes, Map<NodeId, Return> returns) {

    static final ExcusedStandbys NONE = new ExcusedStandbys(Set.of(), Map.of());

    /// The end of the absence `id`, of which the primary learned at `at`.
    public record Return(long id, long at) {}

    /// Applies a response. One to a request from before the standby's return may describe the absence that has ended.
    ExcusedStandbys after(LeaseClock.SentGrantRequest request, Absence.@Nullable Notice notice, long now) {
        if (notice == null && nodes.isEmpty()) {
            return this;
        }
        NodeId node = request.from();
        Set<NodeId> excused = new TreeSet<>(nodes);
        Map<NodeId, Return> known = new HashMap<>(returns);
        Return last = known.get(node);
        if (notice == null || !notice.leaving()) {
            excused.remove(node);
        } else if (last == null || request.sentAt() > last.at()) {
            excused.add(node);
        }
        if (notice != null && !notice.leaving()) {
            known.put(node, new Return(notice.id(), now));
        }
        return new ExcusedStandbys(excused, known);
    }

    /// `inFile` are the standbys that the lease file may list, on which the keeper or the next agent would rely.
    Absence.Query queryFor(NodeId node, boolean wanted, Set<NodeId> inFile) {
        Return last = returns.get(node);
        return new Absence.Query(
                wanted,
                nodes.contains(node),
                last == null || nodes.contains(node) || inFile.contains(node) ? 0 : last.id());
    }

    ExcusedStandbys retaining(Voters voters) {
        Set<NodeId> excused = new TreeSet<>(nodes);
        excused.retainAll(voters.standbys());
        return new ExcusedStandbys(excused, returns);
    }
}
