package io.pgbaton.assessment;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import java.util.Set;

/// Determines whether the nodes that responded to an election have every acknowledged commit (rules E2, S3).
///
/// `activeSets` are the synchronous sets that commits may have waited for. A commit is acknowledged once `required`
/// members of one set have it. When enough members of each set are among the `intact` responders, the furthest
/// responder therefore has every commit.
public record CommitProof(List<ClusterPolicy.Synchronous> activeSets, Set<NodeId> intact) {

    public boolean isMissing() {
        return !missing().isEmpty();
    }

    /// The members that the proof still needs.
    public List<NodeId> missing() {
        return activeSets.stream()
                .filter(set -> !set.isCoveredBy(intact))
                .flatMap(set -> set.standbys().stream())
                .filter(node -> !intact.contains(node))
                .distinct()
                .sorted()
                .toList();
    }
}
