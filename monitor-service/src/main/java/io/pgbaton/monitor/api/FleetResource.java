package io.pgbaton.monitor.api;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.live.ClusterSummary;
import io.pgbaton.monitor.live.FleetSummaries;
import io.pgbaton.monitor.live.VisibleFleet;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/// Serves a short summary of every cluster, for fleet-wide lists and maps.
@Path("/api/v1/fleet")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Fleet")
@Blocking
public class FleetResource {

    private final VisibleFleet fleet;
    private final FleetSummaries summaries;
    private final String run = Long.toString(System.currentTimeMillis(), 36);

    /// The response shared by all callers who may view every cluster.
    private @Nullable CachedResponse cached;

    private record CachedResponse(long edition, JsonResponse response) {}

    FleetResource(VisibleFleet fleet, FleetSummaries summaries) {
        this.fleet = fleet;
        this.summaries = summaries;
    }

    /// Cluster summaries. `run` identifies this monitor process; when it changes, a client must reload without
    /// `since`. `removed` lists the clusters that have left the fleet since that edition.
    public record Summaries(long edition, String run, List<ClusterSummary> clusters, List<ClusterId> removed) {}

    @GET
    @Operation(
            operationId = "getFleet",
            summary = "Get summaries of all clusters, or of those changed since an edition",
            description =
                    "Views, events and node state changes appear within one second, and lag changes within ten seconds.")
    @APIResponse(
            responseCode = "200",
            description = "Summaries, sorted by name",
            content = @Content(schema = @Schema(implementation = Summaries.class)))
    public Response fleet(
            @Parameter(description = "The `edition` of an earlier response") @QueryParam("since") @Nullable
                    String since,
            @Context HttpHeaders headers) {
        long seen = QueryParameters.position("since", since).orElse(0);
        if (seen == 0 && fleet.caller().sees(ClusterId.FLEET)) {
            return fullResponse().to(headers);
        }
        return response(summaries.visibleTo(fleet.visibility()), seen).to(headers);
    }

    private synchronized JsonResponse fullResponse() {
        FleetSummaries.Edition snapshot = summaries.current();
        if (cached == null || cached.edition() != snapshot.edition()) {
            cached = new CachedResponse(snapshot.edition(), response(snapshot, 0));
        }
        return cached.response();
    }

    private JsonResponse response(FleetSummaries.Edition snapshot, long seen) {
        List<ClusterId> removed = seen == 0 ? List.of() : snapshot.removedSince(seen);
        return JsonResponse.of(new Summaries(snapshot.edition(), run, snapshot.changedSince(seen), removed));
    }
}
