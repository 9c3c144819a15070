package io.pgbaton.monitor.api;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.history.series.ClusterSeries;
import io.pgbaton.monitor.history.series.SeriesHistory;
import io.pgbaton.monitor.history.series.SeriesSpan;
import io.pgbaton.monitor.live.VisibleFleet;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/// Serves the time series for charts. The class path matches that of the other cluster routes, because JAX-RS would
/// let a longer path shadow them.
@Path("/api/v1/clusters")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "History")
@Blocking
public class SeriesResource {

    private static final Duration DEFAULT_SPAN = Duration.ofHours(1);
    private static final Duration MAX_SPAN = Duration.ofDays(3_660);
    private static final int DEFAULT_POINTS = 500;
    private static final int MAX_POINTS = 5_000;

    private final VisibleFleet fleet;
    private final SeriesHistory history;

    SeriesResource(VisibleFleet fleet, SeriesHistory history) {
        this.fleet = fleet;
        this.history = history;
    }

    @GET
    @Path("{cluster}/series")
    @Operation(
            operationId = "getSeries",
            summary = "Get time series of a cluster's lag, WAL rate, disk space and slot retention",
            description =
                    "Returns approximately the requested number of points, each with the worst value in its interval. All"
                            + " arrays of a node have the same length and contain null where there is no data.")
    @APIResponse(
            responseCode = "200",
            description = "A series for each node",
            content = @Content(schema = @Schema(implementation = ClusterSeries.class)))
    public Response series(
            @PathParam("cluster") String cluster,
            @Parameter(description = "Start time; default: one hour before `to`") @QueryParam("from") @Nullable
                    String from,
            @Parameter(description = "End time; default: the current time") @QueryParam("to") @Nullable String to,
            @Parameter(description = "Number of points: 1 to 5000, default 500") @QueryParam("points") @Nullable
                    String points,
            @Context HttpHeaders headers) {
        ClusterId clusterId = QueryParameters.cluster(cluster);
        ClusterSnapshot now = ClusterLookup.includingRemoved(fleet, clusterId);
        Instant end = QueryParameters.time("to", to).orElseGet(fleet::instant);
        Instant begin = QueryParameters.time("from", from).orElseGet(() -> end.minus(DEFAULT_SPAN));
        if (!begin.isBefore(end) || Duration.between(begin, end).compareTo(MAX_SPAN) > 0) {
            throw ApiErrors.badRequest("from must be before to, and the range must not exceed ten years");
        }
        int maxPoints = QueryParameters.number("points", points, DEFAULT_POINTS, MAX_POINTS);
        try {
            return JsonResponse.of(history.read(clusterId, SeriesSpan.of(begin, end, maxPoints), now::name))
                    .to(headers);
        } catch (History.Unavailable e) {
            throw ApiErrors.unavailable(e);
        }
    }
}
