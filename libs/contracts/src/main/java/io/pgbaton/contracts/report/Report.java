package io.pgbaton.contracts.report;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.pgbaton.contracts.id.ClusterId;

/// A record on the heartbeat topic: an agent's observation, or a barrier marker of the failover service.
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Heartbeat.class, name = "heartbeat"),
    @JsonSubTypes.Type(value = NodeDescribed.class, name = "node"),
    @JsonSubTypes.Type(value = FreezeAnswer.class, name = "freeze-answer"),
    @JsonSubTypes.Type(value = Marker.class, name = "marker"),
    @JsonSubTypes.Type(value = ViewOffer.class, name = "view-offer"),
})
public sealed interface Report permits Heartbeat, NodeDescribed, FreezeAnswer, Marker, ViewOffer {

    ClusterId cluster();
}
