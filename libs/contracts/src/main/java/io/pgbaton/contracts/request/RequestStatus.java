package io.pgbaton.contracts.request;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.Copying;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The progress of a request, as returned by the failover service's API. `copying` is set only during a clone.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RequestStatus(
        RequestId id,
        ClusterId cluster,
        State state,
        List<Step> steps,
        @Nullable Copying copying) {

    @JsonCreator
    public RequestStatus {
        steps = steps == null ? List.of() : List.copyOf(steps);
    }

    public RequestStatus(RequestId id, ClusterId cluster, State state, List<Step> steps) {
        this(id, cluster, state, steps, null);
    }

    /// Returns a copy with the progress of the clone.
    public RequestStatus with(Copying now) {
        return new RequestStatus(id, cluster, state, steps, now);
    }

    public enum State {
        RUNNING,
        DONE,
        REFUSED,
        FAILED
    }

    /// A completed step, as a human-readable message.
    public record Step(Instant at, String text) {}
}
