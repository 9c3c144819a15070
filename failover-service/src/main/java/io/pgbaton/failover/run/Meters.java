package io.pgbaton.failover.run;

import io.pgbaton.contracts.ClusterEvent;
import java.time.Duration;

/// The metrics of the decision loop.
public interface Meters {

    /// Records nothing.
    Meters NONE = new Meters() {};

    /// Records the time from reading the input of a decision to the end of its transaction.
    default void decided(Duration latency) {}

    default void dropped() {}

    /// Records the time from the assignment of a partition to the end of its takeover.
    default void tookOver(Duration duration) {}

    /// Counts a view that is not based on the current one, because another writer was first (rule O4).
    default void refused() {}

    /// Counts a record that was parsed but could not be applied.
    default void unreadable() {}

    /// Called for each event whose transaction has committed.
    default void eventStored(ClusterEvent event) {}
}
