package io.pgbaton.monitor.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.diagnose.Diagnosis;
import io.pgbaton.monitor.diagnose.OpenFinding;
import io.pgbaton.monitor.findings.FindingScheduler;
import io.pgbaton.monitor.fleet.EventFilter;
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
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/// Serves the open findings.
@Path("/api/v1/findings")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Fleet")
@Blocking
public class FindingsResource {

    private static final int DEFAULT_LIMIT = 1_000;
    private static final int MAX_LIMIT = 10_000;
    private static final Comparator<EventFilter.Cursor> ORDER =
            Comparator.comparing(EventFilter.Cursor::logged).thenComparing(EventFilter.Cursor::id);

    private final VisibleFleet fleet;
    private final FindingScheduler monitor;

    FindingsResource(VisibleFleet fleet, FindingScheduler monitor) {
        this.fleet = fleet;
        this.monitor = monitor;
    }

    /// An open finding. `finding` is its name in docs/reference/findings.md, and `thing` is the affected slot,
    /// setting or volume.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Open(
            String id,
            ClusterId cluster,
            String finding,
            @Nullable NodeId node,
            String thing,
            Severity severity,
            Instant opened,
            String details,
            String advice) {

        private static Open of(OpenFinding one) {
            return new Open(
                    one.id(),
                    one.cluster(),
                    one.key().finding(),
                    one.key().node(),
                    one.key().thing(),
                    one.severity(),
                    one.opened(),
                    one.sentence(),
                    Diagnosis.adviceFor(one.key().finding()));
        }
    }

    @GET
    @Operation(
            operationId = "listFindings",
            summary = "List open findings, oldest first",
            description =
                    "Served from memory. The Link header points to the next page. A Warning header indicates that the"
                            + " findings may be stale because Kafka or the history database is unavailable.")
    @APIResponse(
            responseCode = "200",
            description = "A page of findings",
            content = @Content(schema = @Schema(type = SchemaType.ARRAY, implementation = Open.class)))
    public Response open(
            @Parameter(description = "Filter by cluster name") @QueryParam("cluster") @Nullable String cluster,
            @Parameter(description = "Minimum severity: info, notice, warning, error or critical")
                    @QueryParam("severity")
                    @Nullable
                    String severity,
            @Parameter(description = "Filter by cluster labels, for example team=payments,tier=1")
                    @QueryParam("label")
                    @Nullable
                    String label,
            @Parameter(description = "Page size: 1 to 10000, default 1000") @QueryParam("limit") @Nullable String limit,
            @Parameter(description = "Pagination cursor from the Link header") @QueryParam("after") @Nullable
                    String after,
            @Context UriInfo uri,
            @Context HttpHeaders headers) {
        Optional<ClusterId> clusterId = QueryParameters.optionalCluster(cluster);
        clusterId.ifPresent(name -> ClusterLookup.require(fleet, name));
        Severity minSeverity = QueryParameters.severity(severity);
        Set<Map.Entry<String, String>> labels = QueryParameters.labels(label).entrySet();
        Optional<EventFilter.Cursor> last = QueryParameters.cursor("after", after, EventFilter.Cursor::parse);
        int pageSize = QueryParameters.limit(limit, DEFAULT_LIMIT, MAX_LIMIT);
        Predicate<ClusterId> visible = fleet.visibility();
        List<OpenFinding> found = monitor.open().stream()
                .filter(one -> visible.test(one.cluster()))
                .filter(one -> clusterId.map(one.cluster()::equals).orElse(true))
                .filter(one -> labels.isEmpty()
                        || fleet.now(one.cluster())
                                .filter(now -> now.view().labels().entrySet().containsAll(labels))
                                .isPresent())
                .filter(one -> one.severity().compareTo(minSeverity) >= 0)
                .filter(one -> last.map(place -> ORDER.compare(cursorOf(one), place) > 0)
                        .orElse(true))
                .sorted(Comparator.comparing(FindingsResource::cursorOf, ORDER))
                .limit(pageSize + 1L)
                .toList();
        List<OpenFinding> shown = Pagination.page(found, pageSize);
        Optional<String> next = shown.size() == found.size()
                ? Optional.empty()
                : Optional.of(
                        Pagination.link(uri, "after", cursorOf(shown.getLast()).cursor()));
        Response response =
                JsonResponse.of(shown.stream().map(Open::of).toList()).to(headers, next);
        return monitor.staleWarning()
                .map(why -> Response.fromResponse(response)
                        .header("Warning", "199 pgbaton \"" + why + '"')
                        .build())
                .orElse(response);
    }

    private static EventFilter.Cursor cursorOf(OpenFinding one) {
        return new EventFilter.Cursor(one.opened().truncatedTo(ChronoUnit.MILLIS), one.id());
    }
}
