package io.pgbaton.agent.decide;

import java.util.List;
import java.util.Optional;

/// Chooses the upstream of a node in a standby cluster. No node accepts writes, so the agents need no agreement: two
/// leaders only receive the same WAL twice.
public final class StandbyClusterRules {

    /// The head start of each node over the next one in `standby_cluster_nodes`.
    private static final long SUCCESSION_MILLIS = 3_000;

    private StandbyClusterRules() {}

    /// Returns the position of the node to follow, `self` to lead, or empty to change nothing.
    ///
    /// @param leaders the positions of the nodes that receive WAL from the source, in ascending order
    /// @param leaderlessMillis how long there has been no such node
    public static Optional<Integer> upstream(
            int self, int nodes, boolean mayLead, List<Integer> leaders, long leaderlessMillis) {
        Optional<Integer> leader =
                leaders.stream().filter(node -> mayLead || node != self).findFirst();
        if (leader.isPresent()) {
            return leader;
        }
        if (!mayLead) {
            return Optional.of((self + 1) % nodes);
        }
        return Optional.of(self).filter(_ -> leaderlessMillis >= self * SUCCESSION_MILLIS);
    }
}
