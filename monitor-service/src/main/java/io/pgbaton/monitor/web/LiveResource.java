package io.pgbaton.monitor.web;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.live.EventStream;
import io.pgbaton.monitor.live.FleetSummaries;
import io.pgbaton.monitor.live.StreamUpdates;
import io.pgbaton.monitor.live.UpdateTicker;
import io.pgbaton.monitor.live.VisibleFleet;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Multi;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import org.eclipse.microprofile.openapi.annotations.Operation;

/// Serves the server-sent event streams that keep the web UI up to date.
@Path("/live")
@Produces(MediaType.SERVER_SENT_EVENTS)
@NonBlocking
public class LiveResource {

    private final VisibleFleet fleet;
    private final FleetSummaries summaries;
    private final UpdateTicker ticker;
    private final Assets assets;
    private final FailoverParameters settings;

    LiveResource(
            VisibleFleet fleet,
            FleetSummaries summaries,
            UpdateTicker ticker,
            Assets assets,
            FailoverParameters settings) {
        this.fleet = fleet;
        this.summaries = summaries;
        this.ticker = ticker;
        this.assets = assets;
        this.settings = settings;
    }

    private Multi<OutboundSseEvent> stream(StreamUpdates updates, Sse sse) {
        return EventStream.of(ticker, updates, sse, fleet.caller());
    }

    @GET
    @Path("fleet")
    @Operation(hidden = true)
    public Multi<OutboundSseEvent> fleet(@QueryParam("since") @DefaultValue("0") long since, @Context Sse sse) {
        return stream(new FleetPageUpdates(summaries, fleet.visibility(), assets.run(), since), sse);
    }

    @GET
    @Path("events")
    @Operation(hidden = true)
    public Multi<OutboundSseEvent> events(@Context Sse sse) {
        return stream(new EventPageUpdates(fleet.visibility(), assets.run()), sse);
    }

    @GET
    @Path("clusters/{cluster}")
    @Operation(hidden = true)
    public Multi<OutboundSseEvent> cluster(@PathParam("cluster") String name, @Context Sse sse) {
        return stream(new ClusterPageUpdates(known(name), settings, fleet.caller(), assets.run()), sse);
    }

    private ClusterId known(String name) {
        try {
            ClusterId cluster = new ClusterId(name);
            if (fleet.now(cluster).isPresent()) {
                return cluster;
            }
        } catch (IllegalArgumentException _) {
            // An invalid name is reported as not found.
        }
        throw new NotFoundException();
    }
}
