package io.pgbaton.monitor.diagnose;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The standby most likely to be promoted: the one that has received the most WAL.
///
/// @param missingBytes WAL that the primary has written and the standby has not received, by their last heartbeats
/// @param unreplayedBytes WAL that the standby has received and must replay before it accepts writes
record Successor(NodeId node, long missingBytes, long unreplayedBytes) {

    /// Returns empty if no standby can be promoted automatically.
    static Optional<Successor> of(ClusterSnapshot now) {
        Optional<ClusterPolicy.Synchronous> synchronous = synchronousSet(now);
        return now.promotableStandbys().stream()
                .filter(node -> isAutomatic(now, node))
                .filter(node -> synchronous.isEmpty() || (synchronous.get().has(node) && hasAllCommits(now)))
                .flatMap(node -> now.node(node).wal().map(wal -> of(now, node, wal)).stream())
                .min(Comparator.comparingLong(Successor::missingBytes).thenComparingLong(Successor::unreplayedBytes));
    }

    static boolean isAutomatic(ClusterSnapshot now, NodeId node) {
        return now.view()
                .member(node)
                .filter(member -> member.profile().election().automatic())
                .isPresent();
    }

    private static Successor of(ClusterSnapshot now, NodeId node, Heartbeat.Wal wal) {
        Lsn received = furthest(wal);
        long missing = received == null
                ? 0
                : now.primaryWritten()
                        .map(written -> written.bytesAheadOf(received))
                        .orElse(0L);
        long unreplayed = received == null || wal.replayed() == null ? 0 : received.bytesAheadOf(wal.replayed());
        return new Successor(node, missing, unreplayed);
    }

    /// After a restart, PostgreSQL reports the start of the segment as the received position, which may be behind
    /// the replayed position.
    private static @Nullable Lsn furthest(Heartbeat.Wal wal) {
        if (wal.received() == null || wal.replayed() == null) {
            return wal.received() == null ? wal.replayed() : wal.received();
        }
        return Lsn.furthest(wal.received(), wal.replayed());
    }

    /// Whether every acknowledged commit is on an electable standby, so that a failover loses no data.
    static boolean hasAllCommits(ClusterSnapshot now) {
        return synchronousSet(now)
                .filter(set -> reachable(now, set) >= set.quorum())
                .isPresent();
    }

    /// Returns the standbys that commits wait for. Only one of them can be promoted automatically (rule F5).
    static Optional<ClusterPolicy.Synchronous> synchronousSet(ClusterSnapshot now) {
        return now.view().policy().commitsWaitFor().filter(set -> set.required() > 0);
    }

    private static long reachable(ClusterSnapshot now, ClusterPolicy.Synchronous set) {
        return set.standbys().stream()
                .filter(node -> now.isReporting(node) && now.node(node).serves(Role.STANDBY))
                .count();
    }
}
