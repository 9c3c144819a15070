package io.pgbaton.assessment;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Determines which candidates are guaranteed to have every acknowledged commit (rules F5, S3).
///
/// `activeSets` are the synchronous sets that commits may have waited for. A commit is acknowledged once `required`
/// members of one set have it. When enough members of each set have promised, the furthest of them therefore has
/// every commit. The list is empty if replication was asynchronous or an operator accepted the loss.
public record CommitProof(List<ClusterPolicy.Synchronous> activeSets, List<Candidate> promised) {

    private static final Comparator<Candidate> POSITION = Comparator.comparing(
                    (Candidate candidate) -> candidate.position().timeline())
            .thenComparing(Candidate::furthest);

    /// Whether too few synchronous standbys have promised for a proof.
    public boolean isMissing() {
        return !areCoveredBy(activeSets, promised.stream().map(Candidate::node).collect(Collectors.toSet()));
    }

    public static boolean areCoveredBy(List<ClusterPolicy.Synchronous> sets, Set<NodeId> nodes) {
        return sets.stream().allMatch(set -> set.isCoveredBy(nodes));
    }

    public Map<NodeId, Disqualification> excluded() {
        Map<NodeId, Disqualification> excluded = new HashMap<>();
        promised.stream()
                .filter(candidate -> excludesAtAnyPosition(candidate) || !hasAllCommits(candidate))
                .forEach(candidate -> excluded.put(candidate.node(), Disqualification.NOT_SYNCHRONOUS));
        return excluded;
    }

    /// Whether the proof is missing, or the candidate is in none of the sets.
    public boolean excludesAtAnyPosition(Candidate candidate) {
        return isMissing() || (!activeSets.isEmpty() && !isInAny(candidate.node()));
    }

    /// Whether the candidate is at least as far as every member of every set, including those
    /// that are disqualified. While the set changes, the furthest node may be in only one of them.
    private boolean hasAllCommits(Candidate candidate) {
        Optional<Candidate> furthest =
                promised.stream().filter(other -> isInAny(other.node())).max(POSITION);
        return furthest.filter(other -> POSITION.compare(candidate, other) < 0).isEmpty();
    }

    private boolean isInAny(NodeId node) {
        return activeSets.stream().anyMatch(set -> set.has(node));
    }

    /// Only the last of the former primaries is guaranteed to have the commits that it acknowledged.
    public List<Candidate> eligibleFormerPrimaries(ClusterView view, List<Candidate> lastResort) {
        return lastResort.stream()
                .filter(former -> activeSets.isEmpty() || view.isPrimary(former.node()))
                .toList();
    }

    /// The members that have not promised.
    public List<NodeId> missing() {
        return activeSets.stream()
                .flatMap(set -> set.standbys().stream())
                .filter(node -> promised.stream()
                        .noneMatch(candidate -> candidate.node().equals(node)))
                .distinct()
                .sorted()
                .toList();
    }
}
