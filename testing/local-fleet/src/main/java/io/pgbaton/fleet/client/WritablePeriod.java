package io.pgbaton.fleet.client;

import java.util.List;

/// The writes that one node accepted on one timeline, in order of acknowledgment. Each promotion starts a timeline,
/// so a node that is primary twice has two periods.
public record WritablePeriod(String node, int timeline, List<ProbeWrite> writes) {

    public WritablePeriod {
        writes = List.copyOf(writes);
    }

    /// Returns the time of the first acknowledged write.
    public long confirmedSince() {
        return writes.getFirst().acknowledgedNanos();
    }

    /// Counts the accepted writes that were sent after `instant`.
    long acceptedAfter(long instant) {
        // Compare differences, because nanoTime may wrap around.
        return writes.stream().filter(write -> write.sentNanos() - instant > 0).count();
    }
}
