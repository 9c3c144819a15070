package io.pgbaton.notifier.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.IncidentAcknowledger;
import io.pgbaton.notifier.NotifierOperations;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.deliverylog.PageQuery;
import io.pgbaton.notifier.deliverylog.PagedResponses;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.service.login.CurrentCaller;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Lists incidents, newest first, and lets operators acknowledge and resolve them.
@Path("/api/v1/incidents")
@Blocking
public class IncidentsResource {

    private final NotifierService service;
    private final CurrentCaller callers;

    IncidentsResource(NotifierService service, CurrentCaller callers) {
        this.service = service;
        this.callers = callers;
    }

    /// `status` is open, acknowledged or resolved. `times` counts the recurrences before the incident was resolved.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record IncidentResponse(
            String id,
            String cluster,
            String what,
            String about,
            String status,
            Instant since,
            @Nullable Instant over,
            int times,
            String details) {

        static IncidentResponse of(Incident incident) {
            return new IncidentResponse(
                    incident.id(),
                    incident.key().cluster().name(),
                    incident.key().what(),
                    incident.key().about(),
                    incident.status().wireName(),
                    incident.timeline().since(),
                    incident.timeline().resolvedAt(),
                    incident.timeline().occurrences(),
                    incident.latest().outcome().details());
        }
    }

    record ActionRequest(String by) {}

    @GET
    public Response list(
            @QueryParam("all") @DefaultValue("false") boolean all, @Context UriInfo uri, @Context HttpHeaders headers) {
        PageQuery page;
        try {
            page = PagedResponses.pageQuery(uri, PageQuery.MAX_LIMIT);
        } catch (IllegalArgumentException e) {
            return ApiResponses.badRequest(String.valueOf(e.getMessage()));
        }
        String cluster = PagedResponses.parameter(uri, "cluster");
        return ApiResponses.of(
                service,
                operations -> PagedResponses.of(
                        operations.incidents().list(all, cluster, page).map(IncidentResponse::of), uri, headers));
    }

    @POST
    @Path("{id}/acknowledge")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response acknowledge(@PathParam("id") String id, byte[] body) {
        return act(id, body, "acknowledged", operations -> new IncidentAcknowledger(operations)::acknowledge);
    }

    @POST
    @Path("{id}/resolve")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response resolve(@PathParam("id") String id, byte[] body) {
        return act(id, body, "resolved", operations -> operations::resolve);
    }

    /// An operator's action on an incident.
    private interface IncidentAction {
        AttemptOutcome to(Incident incident, String by);
    }

    private Response act(String id, byte[] body, String done, Function<NotifierOperations, IncidentAction> action) {
        if (!(JsonCodec.read(body, ActionRequest.class)
                        instanceof JsonCodec.Known<ActionRequest>(ActionRequest request))
                || !ApiResponses.isValidUserName(request.by())) {
            return ApiResponses.badRequest("The request body must name the user: {\"by\":\"…\"}");
        }
        String user = callers.get().nameWithRemark(request.by());
        return ApiResponses.of(service, operations -> {
            Optional<Incident> incident = operations.incidents().find(id);
            if (incident.isEmpty()) {
                return ApiResponses.notFound("Incident not found: " + id);
            }
            return switch (action.apply(operations).to(incident.get(), user)) {
                case AttemptOutcome.Delivered _ -> ApiResponses.ok(Map.of(done, id));
                case AttemptOutcome.Refused refused -> ApiResponses.error(Response.Status.CONFLICT, refused.reply());
                case AttemptOutcome other ->
                    ApiResponses.error(
                            Response.Status.SERVICE_UNAVAILABLE, "Failed to publish to Kafka: " + other.reply());
            };
        });
    }
}
