package io.pgbaton.notifier.deliverylog;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One row of `GET /api/v1/deliveries`.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record LoggedDelivery(
        String id, EventInfo about, RecipientInfo addressed, State state, List<AttemptInfo> attempts) {

    /// `incident` is the ID of the related incident and `turn` is the transition that the event caused.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record EventInfo(
            String event, String kind, String cluster, String severity, Instant at, String incident, String turn) {}

    public record RecipientInfo(String subscription, String kind, String target) {}

    /// `state` is pending, delivered, dead or withheld. `due` is the time of a pending delivery's next attempt.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record State(
            String state,
            Instant since,
            @Nullable Instant due,
            @Nullable Instant finishedAt,
            @Nullable String why) {}

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record AttemptInfo(int number, Instant at, String result, String reply, long millis) {}
}
