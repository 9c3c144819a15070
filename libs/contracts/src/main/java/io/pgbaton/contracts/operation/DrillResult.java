package io.pgbaton.contracts.operation;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A successful drill.
///
/// @param standby the name of the node that took over
/// @param gapMillis the longer of the two interruptions of writes, or null if the failover service observed neither
public record DrillResult(
        Instant at, String standby, @Nullable Long gapMillis) {}
