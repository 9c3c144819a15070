package io.pgbaton.contracts.fleet;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The predicted result of a node failure: `GET /api/v1/clusters/{cluster}/what-if?node=1`. It is computed by
/// running the real decision logic on a simulated state.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record WhatIf(
        ClusterId cluster,
        NodeId node,
        Outcome outcome,
        List<Explanation.Weighed> candidates,
        List<String> blockers,
        List<String> warnings) {

    public WhatIf(
            ClusterId cluster,
            NodeId node,
            Outcome outcome,
            List<Explanation.Weighed> candidates,
            List<String> blockers) {
        this(cluster, node, outcome, candidates, blockers, List.of());
    }

    @JsonCreator
    public WhatIf {
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
        candidates = candidates == null ? List.of() : List.copyOf(candidates);
        blockers = blockers == null ? List.of() : List.copyOf(blockers);
    }

    /// `primary` is the resulting primary, or null if there would be none. `lossBytes` is the failed node's known
    /// WAL that the new primary would lack; it is null if unknown or if no node would be promoted.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Outcome(
            boolean failsOver,
            @Nullable NodeId primary,
            Reason reason,
            @Nullable Long lossBytes,
            String summary) {}
}
