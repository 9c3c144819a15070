package io.pgbaton.monitor.api;

import io.pgbaton.contracts.fleet.HistorySample;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.history.History;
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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/// Serves replication lag samples from the history database.
@Path("/api/v1/history")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "History")
@Blocking
public class HistoryResource {

    private static final Duration DEFAULT_SPAN = Duration.ofMinutes(15);
    private static final int DEFAULT_LIMIT = 2_000;
    private static final int MAX_LIMIT = 50_000;

    private final VisibleFleet fleet;
    private final History history;

    HistoryResource(VisibleFleet fleet, History history) {
        this.fleet = fleet;
        this.history = history;
    }

    @GET
    @Operation(
            operationId = "listSamples",
            summary = "List replication lag samples of a cluster's standbys, oldest first",
            description =
                    "If the period has more samples than the limit, the newest are returned with a Warning header.")
    @APIResponse(
            responseCode = "200",
            description = "Samples",
            content = @Content(schema = @Schema(type = SchemaType.ARRAY, implementation = HistorySample.class)))
    public Response samples(
            @Parameter(required = true) @QueryParam("cluster") @Nullable String cluster,
            @Parameter(description = "Filter by the standby's node ID") @QueryParam("node") @Nullable String node,
            @Parameter(description = "Start time; default: 15 minutes ago") @QueryParam("from") @Nullable String from,
            @Parameter(description = "End time; default: the current time") @QueryParam("to") @Nullable String to,
            @Parameter(description = "Maximum number of samples: 1 to 50000, default 2000")
                    @QueryParam("limit")
                    @Nullable
                    String limit,
            @Context HttpHeaders headers) {
        ClusterId clusterId = QueryParameters.optionalCluster(cluster)
                .orElseThrow(() -> ApiErrors.badRequest("missing query parameter: add ?cluster=NAME"));
        ClusterLookup.requireIncludingRemoved(fleet, clusterId);
        // Samples carry the broker's timestamp, which may be slightly ahead of this host's clock.
        Instant end =
                QueryParameters.time("to", to).orElseGet(() -> fleet.instant().plus(DEFAULT_SPAN));
        Instant begin = QueryParameters.time("from", from)
                .orElseGet(() -> fleet.instant().minus(DEFAULT_SPAN));
        if (!begin.isBefore(end)) {
            throw ApiErrors.badRequest("from must be before to");
        }
        int maxSamples = QueryParameters.limit(limit, DEFAULT_LIMIT, MAX_LIMIT);
        try {
            List<HistorySample> found = history.samples(
                    clusterId, QueryParameters.node(node), new History.Period(begin, end), maxSamples + 1);
            if (found.size() <= maxSamples) {
                return JsonResponse.of(found).to(headers);
            }
            return Response.fromResponse(
                            JsonResponse.of(found.subList(1, found.size())).to(headers))
                    .header(
                            "Warning",
                            "199 pgbaton \"only the newest %d samples of the period are returned\""
                                    .formatted(maxSamples))
                    .build();
        } catch (History.Unavailable e) {
            throw ApiErrors.unavailable(e);
        }
    }
}
