package io.pgbaton.contracts.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.NodeId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A row of `GET /api/v1/history`: a standby's lag in bytes not yet received (`replicationLag`) and bytes received
/// but not yet replayed (`applyLag`), as in repmgr's `monitoring_history`.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record HistorySample(
        Instant at,
        NodeId primary,
        NodeId standby,
        @Nullable Long replicationLag,
        @Nullable Long applyLag) {}
