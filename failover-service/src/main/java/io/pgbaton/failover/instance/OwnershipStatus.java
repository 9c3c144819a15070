package io.pgbaton.failover.instance;

import java.util.List;

/// The partitions of one instance. `deciding` are those that it has fully taken over, and `assigned` also includes
/// takeovers in progress. `joined` is true once the group has made an assignment, and `caughtUp` once the decision
/// log has been read.
public record OwnershipStatus(List<Integer> deciding, List<Integer> assigned, boolean joined, boolean caughtUp) {

    static final OwnershipStatus NONE = new OwnershipStatus(List.of(), List.of(), false, false);

    public OwnershipStatus {
        deciding = List.copyOf(deciding);
        assigned = List.copyOf(assigned);
    }

    /// Whether this instance has taken over every assigned partition.
    public boolean isSettled() {
        return joined && caughtUp && deciding.equals(assigned);
    }
}
