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

    /// Returns those of `waiting` whose takeover may begin. Empty partitions come last and connect one at a time,
    /// unless the whole fleet is empty.
    List<Integer> next(List<Integer> waiting, Map<Integer, OwnedPartition> begun, MonotonicTime now) {
        deferredSince.keySet().removeAll(begun.keySet());
        if (occupied.isEmpty() || waiting.isEmpty()) {
            return waiting;
        }
        List<Integer> urgent = waiting.stream().filter(this::isOccupied).toList();
        boolean busy = begun.entrySet().stream().anyMatch(each -> delaysOthers(each.getKey(), each.getValue(), now));
        return busy || !urgent.isEmpty() ? urgent : List.of(waiting.getFirst());
    }

    private boolean delaysOthers(int partition, OwnedPartition takeover, MonotonicTime now) {
        boolean unfinished = isOccupied(partition)
                ? !takeover.isAt(OwnedPartition.Step.LIVE)
                : takeover.isAt(OwnedPartition.Step.FENCING);
        return unfinished && now.since(takeover.started()).compareTo(MAX_DELAY) < 0;
    }
}
