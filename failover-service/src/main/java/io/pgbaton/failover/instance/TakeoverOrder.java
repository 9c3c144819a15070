package io.pgbaton.failover.instance;

import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Gives partitions with clusters priority in a takeover. Each partition opens several TLS connections, and on a busy
/// broker the handshakes for empty partitions can make the urgent ones time out.
final class TakeoverOrder {

    /// A takeover that is stuck for this long does not delay the others.
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    private static final Duration MAX_DEFERRAL = Duration.ofSeconds(10);
    private static final int EMPTY_FLEET_CONCURRENCY = 4;

    private final Set<Integer> occupied = new HashSet<>();
    private final Map<Integer, MonotonicTime> deferredSince = new HashMap<>();

    /// Records that the partition has a decision or a request.
    void markOccupied(int partition) {
        occupied.add(partition);
    }

    boolean isOccupied(int partition) {
        return occupied.contains(partition);
    }

    /// Whether an empty partition can wait for Kafka to recover. The wait is limited, because a broker may keep
    /// failing. If all partitions are empty, Kafka may have lost its data, and restoring the views is urgent.
    boolean mayDefer(int partition, MonotonicTime now) {
        return !occupied.isEmpty()
                && !isOccupied(partition)
                && now.since(deferredSince.computeIfAbsent(partition, _ -> now)).compareTo(MAX_DEFERRAL) < 0;
    }

    /// Forgets the deferrals of partitions that went to another instance, so that a later takeover can defer them.
    void retain(Set<Integer> assigned) {
        deferredSince.keySet().retainAll(assigned);
    }

    /// Returns those of `waiting` whose takeover may begin. Empty partitions come last.
    List<Integer> next(List<Integer> waiting, Map<Integer, OwnedPartition> begun, MonotonicTime now) {
        deferredSince.keySet().removeAll(begun.keySet());
        if (waiting.isEmpty()) {
            return waiting;
        }
        List<Integer> urgent = waiting.stream().filter(this::isOccupied).toList();
        if (!urgent.isEmpty()) {
            return urgent;
        }
        long busy = begun.entrySet().stream()
                .filter(each -> delaysOthers(each.getKey(), each.getValue(), now))
                .count();
        return waiting.stream()
                .limit(Math.max(0, emptyPartitionLimit(begun) - busy))
                .toList();
    }

    /// A new Kafka cluster creates its transaction log for the first writer. Further writers would only retry.
    private int emptyPartitionLimit(Map<Integer, OwnedPartition> begun) {
        boolean hasWriter = begun.values().stream().anyMatch(each -> !each.isAt(OwnedPartition.Step.FENCING));
        return occupied.isEmpty() && hasWriter ? EMPTY_FLEET_CONCURRENCY : 1;
    }

    private boolean delaysOthers(int partition, OwnedPartition takeover, MonotonicTime now) {
        boolean unfinished = isOccupied(partition)
                ? !takeover.isAt(OwnedPartition.Step.LIVE)
                : takeover.isAt(OwnedPartition.Step.FENCING);
        return unfinished && now.since(takeover.started()).compareTo(MAX_DELAY) < 0;
    }
}
