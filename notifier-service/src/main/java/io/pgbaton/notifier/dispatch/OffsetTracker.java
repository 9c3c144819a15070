package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.incident.EventPosition;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Tracks the offset that can be committed for each partition: that of the first event with a delivery that is
/// neither completed nor recorded. Later events are read again after a restart and produce the same delivery IDs.
public final class OffsetTracker {

    private final Map<Integer, PartitionState> partitions = new HashMap<>();

    /// The next offset to read and the unsettled deliveries before it.
    private static final class PartitionState {
        private final TreeMap<Long, Unsettled> open = new TreeMap<>();
        private long next;
    }

    private record Unsettled(Set<String> ids, Instant since) {}

    /// Starts tracking a newly assigned partition, discarding any previous state.
    public synchronized void assign(int partition, long offset) {
        PartitionState state = new PartitionState();
        state.next = offset;
        partitions.put(partition, state);
    }

    public synchronized void revoke(int partition) {
        partitions.remove(partition);
    }

    /// Records that an event was read. Its offset is not committed until the deliveries in `ids` are settled.
    public synchronized void read(EventPosition position, Set<String> ids, Instant now) {
        PartitionState state = partitions.get(position.partition());
        if (state == null) {
            return;
        }
        // Use the last offset read, not the highest: some records are read again after a rebalance.
        state.next = position.offset() + 1;
        if (!ids.isEmpty()) {
            state.open.put(position.offset(), new Unsettled(new HashSet<>(ids), now));
        }
    }

    public synchronized void settled(EventPosition position, String id) {
        PartitionState state = partitions.get(position.partition());
        Unsettled open = state == null ? null : state.open.get(position.offset());
        if (state != null && open != null && open.ids.remove(id) && open.ids.isEmpty()) {
            state.open.remove(position.offset());
        }
    }

    public boolean isOpen(EventPosition position, String id) {
        return isOpen(position, id, Instant.MAX);
    }

    /// Whether the delivery has been unsettled since `before` or earlier.
    synchronized boolean isOpen(EventPosition position, String id, Instant before) {
        PartitionState state = partitions.get(position.partition());
        Unsettled open = state == null ? null : state.open.get(position.offset());
        return open != null && open.ids.contains(id) && !open.since.isAfter(before);
    }

    /// Returns the offset at which a new consumer can safely start, for each partition.
    public synchronized Map<Integer, Long> committableOffsets() {
        Map<Integer, Long> committableOffsets = new HashMap<>();
        partitions.forEach((partition, state) ->
                committableOffsets.put(partition, state.open.isEmpty() ? state.next : state.open.firstKey()));
        return committableOffsets;
    }
}
