package io.pgbaton.monitor.api;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.monitor.diagnose.ClusterReadiness;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.live.ClusterSummary;
import io.pgbaton.monitor.live.FleetSummaries;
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
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/// Serves the current status of clusters from memory.
@Path("/api/v1/clusters")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Fleet")
@Blocking
public class ClustersResource {

    /// A client that sends no limit may not follow the Link header, so it gets every cluster.
    private static final int DEFAULT_LIMIT = 1_000_000;

    private static final int MAX_LIMIT = 1_000;

    private final VisibleFleet fleet;
    private final FleetSummaries summaries;
    private final FailoverParameters failoverPolicy;

    ClustersResource(VisibleFleet fleet, FleetSummaries summaries, FailoverParameters failoverPolicy) {
        this.fleet = fleet;
        this.summaries = summaries;
        this.failoverPolicy = failoverPolicy;
    }

    @GET
    @Operation(
            operationId = "listClusters",
            summary = "List clusters with their current status",
            description =
                    "Returns the clusters that the caller may view, sorted by name, by lag (highest first) or by readiness"
                            + " score (lowest first). The Link header points to the next page.")
    @APIResponse(
            responseCode = "200",
            description = "A page of clusters",
            content = @Content(schema = @Schema(type = SchemaType.ARRAY, implementation = ClusterStatus.class)))
    public Response all(
            @Parameter(description = "Substring of the cluster name, the primary's name or a label such as team=pay")
                    @QueryParam("q")
                    @Nullable
                    String text,
            @Parameter(description = "Filter by labels, for example team=payments,tier=1")
                    @QueryParam("label")
                    @Nullable
                    String label,
            @Parameter(description = "Return only clusters with a node in this location")
                    @QueryParam("location")
                    @Nullable
                    String location,
            @Parameter(description = "Filter by health (comma-separated): ok, degraded, failing_over, down, halted")
                    @QueryParam("health")
                    @Nullable
                    String health,
            @Parameter(description = "Sort order: name, lag or score") @QueryParam("sort") @Nullable String sort,
            @Parameter(description = "Page size: 1 to 1000; default: all clusters") @QueryParam("limit") @Nullable
                    String limit,
            @Parameter(description = "Pagination cursor from the Link header") @QueryParam("after") @Nullable
                    String after,
            @Context UriInfo uri,
            @Context HttpHeaders headers) {
        ClusterSearch search = new ClusterSearch(
                QueryParameters.nonBlank(text).orElse("").toLowerCase(Locale.ROOT),
                QueryParameters.labels(label),
                QueryParameters.nonBlank(location),
                QueryParameters.words("health", health, Health.class),
                QueryParameters.word("sort", sort, ClusterSearch.Order.class).orElse(ClusterSearch.Order.NAME));
        Optional<ClusterSearch.Cursor> cursor = QueryParameters.cursor("after", after, ClusterSearch.Cursor::parse);
        int pageSize = QueryParameters.limit(limit, DEFAULT_LIMIT, MAX_LIMIT);
        List<ClusterSummary> found = search.find(summaries.each(fleet.visibility()), cursor, pageSize + 1);
        List<ClusterSummary> page = Pagination.page(found, pageSize);
        List<ClusterStatus> statuses = page.stream()
                .flatMap(summary -> fleet.status(summary.cluster()).stream())
                .toList();
        Optional<String> next = page.size() == found.size()
                ? Optional.empty()
                : Optional.of(Pagination.link(
                        uri, "after", search.cursorOf(page.getLast()).cursor()));
        return JsonResponse.ofStatus(statuses).to(headers, next);
    }

    @GET
    @Path("{cluster}")
    @Operation(operationId = "getCluster", summary = "Get the current status of a cluster")
    @APIResponse(
            responseCode = "200",
            description = "The cluster",
            content = @Content(schema = @Schema(implementation = ClusterStatus.class)))
    public Response one(@PathParam("cluster") String cluster, @Context HttpHeaders headers) {
        ClusterStatus status = ClusterLookup.status(fleet, QueryParameters.cluster(cluster));
        return JsonResponse.ofStatus(status).to(headers);
    }

    @GET
    @Path("{cluster}/readiness")
    @Operation(
            operationId = "getReadiness",
            summary = "Get failover readiness, expected downtime and expected data loss",
            description =
                    "Assumes the loss of the primary's host. If `expectedMillis` is absent, no automatic failover would"
                            + " happen, and `reasons` explains why.")
    @APIResponse(
            responseCode = "200",
            description = "The cluster's failover readiness",
            content = @Content(schema = @Schema(implementation = ClusterReadiness.class)))
    public Response readiness(@PathParam("cluster") String cluster, @Context HttpHeaders headers) {
        return JsonResponse.of(ClusterReadiness.of(
                        ClusterLookup.snapshot(fleet, QueryParameters.cluster(cluster)), failoverPolicy))
                .to(headers);
    }
}
