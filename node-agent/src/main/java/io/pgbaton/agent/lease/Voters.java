package io.pgbaton.agent.lease;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The nodes whose grants extend a primary's lease under one view, without the primary itself. The sets are sorted, so
/// that a simulation seed always produces the same run.
///
/// @param standbys the electable standbys; together they renew the lease in full (rule L2)
/// @param witnesses vote with the standbys during the grace period (rule L8)
/// @param graceMillis how long a majority can extend the lease after its last full renewal
/// @param standalone the primary extends its lease without any grant (rule L9)
public record Voters(Set<NodeId> standbys, Set<NodeId> witnesses, long graceMillis, boolean standalone) {

    static final Voters NONE = new Voters(Set.of(), Set.of(), 0, false);

    public Voters {
        standbys = Collections.unmodifiableSet(new TreeSet<>(standbys));
        witnesses = Collections.unmodifiableSet(new TreeSet<>(witnesses));
    }

    public static Voters of(ClusterView view, NodeId self) {
        Set<NodeId> standbys = view.members().stream()
                .filter(member -> member.electable() && member.profile().kind() == NodeProfile.Kind.SERVER)
                .map(ClusterView.Member::node)
                .filter(node -> !node.equals(self))
                .collect(Collectors.toSet());
        ClusterPolicy.Lease terms = view.policy().leaseTerms();
        if (terms.graceMillis() == 0 || standbys.isEmpty()) {
            return new Voters(standbys, Set.of(), 0, terms.graceMillis() > 0 && terms.standalone());
        }
        Set<NodeId> witnesses =
                view.votingWitnesses().stream().map(ClusterView.Member::node).collect(Collectors.toSet());
        return new Voters(standbys, witnesses, terms.graceMillis(), false);
    }

    public Set<NodeId> all() {
        Set<NodeId> all = new TreeSet<>(standbys);
        all.addAll(witnesses);
        return all;
    }

    /// The time until which every standby has granted. `granted` holds the expiry of each node's latest grant.
    Optional<Long> unanimousUntil(Map<NodeId, Long> granted) {
        return granted.keySet().containsAll(standbys)
                ? standbys.stream().map(granted::get).min(Comparator.naturalOrder())
                : Optional.empty();
    }

    /// The time until which a majority has voted, counting the primary itself.
    Optional<Long> majorityUntil(Map<NodeId, Long> votes) {
        int needed = (standbys.size() + witnesses.size() + 1) / 2;
        return graceMillis == 0 || needed == 0
                ? Optional.empty()
                : votes.values().stream()
                        .sorted(Comparator.reverseOrder())
                        .skip(needed - 1L)
                        .findFirst();
    }
}
