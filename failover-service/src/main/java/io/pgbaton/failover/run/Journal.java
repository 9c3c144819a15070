package io.pgbaton.failover.run;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.Decision;
import java.util.List;
import java.util.Optional;

/// Writes decisions, one transaction at a time per partition. [#write] returns immediately, and the result arrives
/// as an [Outcome].
public interface Journal {

    /// The records to write for one cluster.
    record Entry(List<Decision> decisions, List<ClusterEvent> events) {
        public Entry {
            decisions = List.copyOf(decisions);
            events = List.copyOf(events);
        }
    }

    sealed interface Outcome {
        int partition();
    }

    /// The batch was committed. `decisionsEnd` is the offset after its last decision, or zero if it had none.
    record Stored(int partition, long decisionsEnd) implements Outcome {}

    /// The batch was not written.
    record Dropped(int partition) implements Outcome {}

    /// The batch may have been committed. The decision log must be read to its end to find out.
    record Uncertain(int partition) implements Outcome {}

    /// At most one batch per partition may be in progress.
    void write(int partition, List<Entry> batch);

    /// Returns the outcome of the next finished batch, if any.
    Optional<Outcome> outcome();
}
