package io.pgbaton.failover.run;

import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The source of incoming records. Used by one thread.
public interface RecordSource {

    /// Returns the new records, in log order within each partition, or an empty list after `timeout`.
    List<Inbound> poll(Duration timeout);

    /// Whether every record that was in the decision log at startup has been returned.
    boolean isCaughtUp();

    /// Returns a number that identifies the current period of ownership of `partition`. It is empty if this
    /// instance does not own the partition or has not completed the takeover (rule O1). A partition that is lost
    /// and regained gets a new number.
    default OptionalLong ownershipEpoch(int partition) {
        return isCaughtUp() ? OptionalLong.of(1) : OptionalLong.empty();
    }

    /// A time before the takeover of `partition` since which every heartbeat has been returned as a report (rule
    /// O1).
    default Optional<MonotonicTime> heartbeatsReadSince(int partition) {
        return Optional.empty();
    }

    /// The last sample before a Kafka stall that preceded the takeover of `partition` (rule O1).
    default Optional<StallSample> sampleBeforeStall(int partition) {
        return Optional.empty();
    }

    /// How long the oldest unread report of `partition` has been waiting (rule O7).
    default Duration lag(int partition) {
        return Duration.ZERO;
    }

    /// Whether the decision log or the view copies were lost since the last call, so that the views must be written
    /// again.
    default boolean hasLostViews() {
        return false;
    }

    /// The offset up to which the decision log of this partition has been returned.
    long decisionsReadTo(int partition);

    /// The current end offset of that log, with no transaction open. Empty if it is not available immediately.
    OptionalLong decisionsEnd(int partition);
}
