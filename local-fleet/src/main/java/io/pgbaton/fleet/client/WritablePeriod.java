package io.pgbaton.fleet.client;

import java.util.List;

/// The writes that one node accepted on one timeline, in order of acknowledgment. Each promotion starts a timeline,
/// so a node that is primary twice has two periods.
public record WritablePeriod(String node, int timeline, List<ProbeWrite> beats) {

    public WritablePeriod {
        beats = List.copyOf(beats);
    }

    /// Returns the time of the first acknowledged write.
    public long certainSince() {
        return beats.getFirst().heardNanos();
    }

    /// Counts the accepted writes that were sent after `instant`.
    long acceptedAfter(long instant) {
        // Compare differences, because nanoTime may wrap around.
        return beats.stream().filter(beat -> beat.sentNanos() - instant > 0).count();
    }
}
