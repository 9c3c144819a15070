package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import java.util.Map;

/// Decides when a server retains WAL for the nodes that stream from it, and how much (rule R3).
public final class RetentionRules {
    /// The temporary replication slot that retains the WAL.
    public static final String SLOT = "pgbaton_retention";

    private static final int DISK_SHARE_DIVISOR = 4;

    private RetentionRules() {}

    /// Returns the names of the members that stream from `self` according to the view.
    public static List<String> downstream(ClusterView view, NodeId self) {
        return SlotPlan.downstream(view, self)
                .map(member -> member.profile().name())
                .toList();
    }

    /// Whether `self` may be about to replace another primary. Its first checkpoint would remove WAL that the other
    /// nodes need.
    public static boolean isCandidate(ClusterView view, NodeId self) {
        return switch (view.phase()) {
            case Phase.Stopping _, Phase.Freezing _ -> !view.isPrimary(self);
            case Phase.Promoting promoting -> view.isPrimary(self) && promoting.former() != null;
            case Phase.Unregistered _, Phase.Steady _, Phase.Halted _ -> false;
        };
    }

    /// Whether `self` needs the slot. `attached` has the entries `application_name:state`. A `busy` server needs it
    /// in advance, because a checkpoint can remove a standby's WAL before its absence is noticed.
    public static boolean isNeeded(ClusterView view, NodeId self, List<String> attached, boolean busy) {
        return isCandidate(view, self)
                || downstream(view, self).stream().anyMatch(name -> busy || !attached.contains(name + ":streaming"));
    }

    /// Returns the most bytes to retain: a quarter of the space that would be free without the slot, and no more
    /// than `max_slot_wal_keep_size`, which is negative if there is no such limit.
    public static long limit(long retained, long free, long maxSlotWalKeepSize) {
        long share = retained / DISK_SHARE_DIVISOR + free / DISK_SHARE_DIVISOR;
        return maxSlotWalKeepSize < 0 ? share : Math.min(share, maxSlotWalKeepSize);
    }

    /// Returns the next position of a slot that is at `from` on a server whose WAL ends at `end`. `flushed` has the
    /// positions of the connected standbys by name.
    public static Lsn advance(Lsn from, Lsn end, long limit, List<String> downstream, Map<String, Lsn> flushed) {
        long needed = downstream.stream()
                .mapToLong(name -> flushed.getOrDefault(name, from).bytes())
                .min()
                .orElse(from.bytes());
        return new Lsn(Math.max(from.bytes(), Math.max(needed, end.bytes() - limit)));
    }
}
