package io.pgbaton.contracts.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import org.jspecify.annotations.Nullable;

/// The body of `POST /api/v1/history/cleanup`, which deletes the samples of a cluster or standby that are older
/// than `keepDays` days (0 deletes all). One call runs for only a few seconds; `deletedBefore` is the number of
/// samples that earlier calls of the same cleanup deleted.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record HistoryCleanup(ClusterId cluster, @Nullable NodeId node, int keepDays, Asked asked, long deletedBefore) {

    /// The requesting user. With `dryRun`, rows are counted but not deleted.
    public record Asked(String by, boolean dryRun) {}

    /// `samples` is the number that this call deleted or would delete. `complete` is true if none remain.
    public record Done(long samples, boolean complete) {}
}
