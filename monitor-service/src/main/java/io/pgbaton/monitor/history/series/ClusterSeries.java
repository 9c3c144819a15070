package io.pgbaton.monitor.history.series;

import io.pgbaton.contracts.id.NodeId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A cluster's time series. Each point holds the worst value in its interval.
public record ClusterSeries(Instant from, Instant to, long stepSeconds, List<OfNode> nodes) {

    /// The series of one node. All lists have the same length and contain null where there is no data.
    ///
    /// @param at the start of each interval, in epoch seconds
    /// @param lagBytes WAL that the primary has written and the standby has not replayed
    /// @param applyLagBytes WAL that the standby has received and not replayed
    /// @param walBytesPerSecond the rate at which a primary wrote WAL or a standby received it
    /// @param diskFreeBytes free space on the data directory's file system
    /// @param retainedWalBytes WAL retained by replication slots
    public record OfNode(
            NodeId node,
            String name,
            List<Long> at,
            List<@Nullable Long> lagBytes,
            List<@Nullable Long> applyLagBytes,
            List<@Nullable Long> walBytesPerSecond,
            List<@Nullable Long> diskFreeBytes,
            List<@Nullable Long> diskSizeBytes,
            List<@Nullable Long> retainedWalBytes) {}
}
