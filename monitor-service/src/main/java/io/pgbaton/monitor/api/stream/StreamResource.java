package io.pgbaton.monitor.api.stream;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.api.ClusterLookup;
import io.pgbaton.monitor.api.QueryParameters;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.live.EventStream;
import io.pgbaton.monitor.live.FleetSummaries;
import io.pgbaton.monitor.live.RecentEvents;
import io.pgbaton.monitor.live.UpdateTicker;
import io.pgbaton.monitor.live.VisibleFleet;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.mutiny.Multi;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/// Streams cluster status changes and events to API clients.
@Path("/api/v1/stream")
@Tag(name = "Fleet")
@Blocking
public class StreamResource {

    private final VisibleFleet fleet;
    private final UpdateTicker ticker;
    private final RecentEvents recent;
    private final FleetSummaries summaries;
    private final History history;

    StreamResource(
            VisibleFleet fleet, UpdateTicker ticker, RecentEvents recent, FleetSummaries summaries, History history) {
        this.fleet = fleet;
        this.ticker = ticker;
        this.recent = recent;
        this.summaries = summaries;
        this.history = history;
    }

    @GET
    @Produces(MediaType.SERVER_SENT_EVENTS)
    @Operation(
            operationId = "streamChanges",
            summary = "Stream server-sent events: `cluster` carries a ClusterStatus and `event` a ClusterEvent",
            description =
                    "The stream starts with the status of each cluster. A client that reconnects with Last-Event-ID, as"
                            + " browsers do, first receives the events that it missed. A `gap` message explains why events may be"
                            + " missing. A `removed` message names a cluster that has left the fleet. A keep-alive comment is sent every 15 seconds. A client that does not read for one minute"
                            + " is disconnected and may reconnect.")
    @APIResponse(
            responseCode = "200",
            description = "A continuous event stream",
            content =
                    @Content(mediaType = MediaType.SERVER_SENT_EVENTS, schema = @Schema(implementation = String.class)))
    public Multi<OutboundSseEvent> stream(
            @Parameter(description = "Filter by cluster name") @QueryParam("cluster") @Nullable String cluster,
            @Parameter(description = "Filter by cluster labels, for example team=payments,tier=1")
                    @QueryParam("label")
                    @Nullable
                    String label,
            @Parameter(description = "Minimum event severity: info, notice, warning, error or critical")
                    @QueryParam("severity")
                    @Nullable
                    String severity,
            @Parameter(description = "The ID of the last message received") @HeaderParam("Last-Event-ID") @Nullable
                    String lastEventId,
            @Context Sse sse) {
        Optional<ClusterId> clusterId = QueryParameters.optionalCluster(cluster);
        clusterId.ifPresent(name -> ClusterLookup.require(fleet, name));
        StreamFilter filter = new StreamFilter(
                clusterId, fleet.visibility(), QueryParameters.labels(label), QueryParameters.severity(severity));
        return EventStream.of(
                ticker, new StatusUpdates(filter, recent, summaries, missed(lastEventId, filter)), sse, fleet.caller());
    }

    private MissedEvents missed(@Nullable String lastEventId, StreamFilter filter) {
        if (lastEventId == null || lastEventId.isBlank()) {
            return MissedEvents.none(recent);
        }
        return StreamCursor.parse(lastEventId)
                .map(place -> MissedEvents.since(place, filter, recent, history))
                .orElseGet(() -> new MissedEvents(
                        List.of(),
                        recent.last(),
                        "Last-Event-ID was not issued by this service; use GET /api/v1/events to read missed events"));
    }
}
