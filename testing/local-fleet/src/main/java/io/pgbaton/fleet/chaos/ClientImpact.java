package io.pgbaton.fleet.chaos;

/// The effect of one scenario on clients.
///
/// @param gapMillis the longest time without an acknowledged write
/// @param conflicts the number of writes that prove a split-brain
/// @param backMillis the time from removing the fault until the cluster is healthy
/// @param writesPerSecond the client's write rate outside the longest gap
/// @param tenures a description of the sequence of primaries
public record ClientImpact(
        long gapMillis,
        long conflicts,
        long acknowledged,
        long lost,
        int handovers,
        long backMillis,
        long writesPerSecond,
        String tenures) {}
