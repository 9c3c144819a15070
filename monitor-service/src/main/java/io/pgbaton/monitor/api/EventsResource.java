package io.pgbaton.monitor.api;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.fleet.EventFilter;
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
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/// Serves events by merging the recent ones in memory with the history database. Recent events remain available
/// while the database is down.
@Path("/api/v1/events")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "History")
@Blocking
public class EventsResource {

    private static final int DEFAULT_LIMIT = 20;
    private static final int MAX_LIMIT = 10_000;
    private final VisibleFleet fleet;
    private final History history;

    EventsResource(VisibleFleet fleet, History history) {
        this.fleet = fleet;
        this.history = history;
    }

    @GET
    @Operation(
            operationId = "listEvents",
            summary = "List events, newest first",
            description =
                    "The Link header points to older events. Paging never skips or repeats an event, even while new events"
                            + " arrive. If the history database is unavailable, only the recent events in memory are searched and"
                            + " the response has a Warning header.")
    @APIResponse(
            responseCode = "200",
            description = "A page of events",
            content = @Content(schema = @Schema(type = SchemaType.ARRAY, implementation = ClusterEvent.class)))
    public Response events(
            @Parameter(description = "Filter by cluster name") @QueryParam("cluster") @Nullable String cluster,
            @Parameter(description = "Filter by node ID") @QueryParam("node") @Nullable String node,
            @Parameter(description = "Filter by event type, using the pgbaton or repmgr name")
                    @QueryParam("event")
                    @Nullable
                    String event,
            @Parameter(description = "Minimum severity: info, notice, warning, error or critical")
                    @QueryParam("severity")
                    @Nullable
                    String severity,
            @Parameter(description = "Filter by labels, for example team=payments,tier=1")
                    @QueryParam("label")
                    @Nullable
                    String label,
            @Parameter(description = "Start time (inclusive), by the Kafka broker's clock")
                    @QueryParam("from")
                    @Nullable
                    String from,
            @Parameter(description = "End time (exclusive)") @QueryParam("to") @Nullable String to,
            @Parameter(description = "Page size: 1 to 10000, default 20") @QueryParam("limit") @Nullable String limit,
            @Parameter(description = "Pagination cursor from the Link header") @QueryParam("before") @Nullable
                    String before,
            @Parameter(description = "Whether to include audit events: true (default) or false")
                    @QueryParam("audit")
                    @Nullable
                    String audit,
            @Context UriInfo uri,
            @Context HttpHeaders headers) {
        Optional<ClusterId> clusterId = QueryParameters.optionalCluster(cluster);
        clusterId.ifPresent(name -> ClusterLookup.requireIncludingRemoved(fleet, name));
        int pageSize = QueryParameters.limit(limit, DEFAULT_LIMIT, MAX_LIMIT);
        EventFilter filter = new EventFilter(
                clusterId,
                QueryParameters.node(node),
                QueryParameters.nonBlank(event),
                pageSize + 1,
                fleet.visibleClusters(),
                QueryParameters.labels(label),
                QueryParameters.severity(severity),
                window(from, to, before),
                QueryParameters.flag("audit", audit, true));
        List<ClusterEvent> newest = fleet.events(filter);
        try {
            return page(merge(newest, history.events(filter), filter.limit()), pageSize, uri, headers);
        } catch (History.Unavailable e) {
            String warning = "199 pgbaton \"%s\""
                    .formatted(String.valueOf(e.getMessage()).replace('"', '\''));
            return Response.fromResponse(page(newest, pageSize, uri, headers))
                    .header("Warning", warning)
                    .build();
        }
    }

    private static EventFilter.Window window(@Nullable String from, @Nullable String to, @Nullable String before) {
        Instant begin = QueryParameters.time("from", from).orElse(EventFilter.Window.ALL.from());
        Instant end = QueryParameters.time("to", to).orElse(EventFilter.Window.ALL.to());
        if (!begin.isBefore(end)) {
            throw ApiErrors.badRequest("from must be before to");
        }
        return new EventFilter.Window(begin, end, QueryParameters.cursor("before", before, EventFilter.Cursor::parse));
    }

    private static Response page(List<ClusterEvent> found, int pageSize, UriInfo uri, HttpHeaders headers) {
        List<ClusterEvent> shown = Pagination.page(found, pageSize);
        Optional<String> next = shown.size() == found.size()
                ? Optional.empty()
                : Optional.of(Pagination.link(
                        uri, "before", EventFilter.Cursor.of(shown.getLast()).cursor()));
        return JsonResponse.of(shown).to(headers, next);
    }

    /// Merges events from memory and from the history database, which decides their order. An event reaches memory
    /// shortly before it is stored. Events older than a full page of stored events belong to the next page.
    static List<ClusterEvent> merge(List<ClusterEvent> newest, List<ClusterEvent> stored, int limit) {
        Instant oldest = stored.size() < limit ? Instant.MIN : stored.getLast().order();
        Set<String> known = stored.stream().map(ClusterEvent::id).collect(Collectors.toSet());
        return Stream.concat(
                        newest.stream().filter(event -> event.order().isAfter(oldest) && !known.contains(event.id())),
                        stored.stream())
                .sorted(ClusterEvent.NEWEST_FIRST)
                .limit(limit)
                .toList();
    }
}
