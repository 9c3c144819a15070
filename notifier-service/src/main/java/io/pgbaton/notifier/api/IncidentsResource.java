package io.pgbaton.notifier.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.listing.ListAnswer;
import io.pgbaton.notifier.listing.ListQuestion;
import io.pgbaton.notifier.operate.Operations;
import io.pgbaton.notifier.operate.TakingOn;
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
    record Listed(
            String id,
            String cluster,
            String what,
            String about,
            String status,
            Instant since,
            @Nullable Instant over,
            int times,
            String details) {

        static Listed of(Incident incident) {
            return new Listed(
                    incident.id(),
                    incident.key().cluster().name(),
                    incident.key().what(),
                    incident.key().about(),
                    incident.status().wireName(),
                    incident.course().since(),
                    incident.course().over(),
                    incident.course().times(),
                    incident.latest().outcome().details());
        }
    }

    record Taken(String by) {}

    @GET
    public Response list(
            @QueryParam("all") @DefaultValue("false") boolean all,
            @Context UriInfo asked,
            @Context HttpHeaders headers) {
        ListQuestion page;
        try {
            page = ListAnswer.question(asked, ListQuestion.MOST);
        } catch (IllegalArgumentException e) {
            return Answers.wrong(String.valueOf(e.getMessage()));
        }
        String cluster = ListAnswer.parameter(asked, "cluster");
        return Answers.of(
                service,
                operations -> ListAnswer.of(
                        operations.incidents().list(all, cluster, page).map(Listed::of), asked, headers));
    }

    @POST
    @Path("{id}/acknowledge")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response acknowledge(@PathParam("id") String id, byte[] body) {
        return act(id, body, "acknowledged", operations -> new TakingOn(operations)::take);
    }

    @POST
    @Path("{id}/resolve")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response resolve(@PathParam("id") String id, byte[] body) {
        return act(id, body, "resolved", operations -> operations::resolve);
    }

    /// An operator's action on an incident.
    private interface Deed {
        AttemptOutcome to(Incident incident, String by);
    }

    private Response act(String id, byte[] body, String done, Function<Operations, Deed> deed) {
        if (!(JsonCodec.read(body, Taken.class) instanceof JsonCodec.Known<Taken>(Taken taken))
                || !Answers.isName(taken.by())) {
            return Answers.wrong("The request body must name the user: {\"by\":\"…\"}");
        }
        String who = callers.get().signed(taken.by());
        return Answers.of(service, operations -> {
            Optional<Incident> incident = operations.incidents().find(id);
            if (incident.isEmpty()) {
                return Answers.missing("Incident not found: " + id);
            }
            return switch (deed.apply(operations).to(incident.get(), who)) {
                case AttemptOutcome.Delivered _ -> Answers.good(Map.of(done, id));
                case AttemptOutcome.Refused refused -> Answers.error(Response.Status.CONFLICT, refused.reply());
                case AttemptOutcome other ->
                    Answers.error(Response.Status.SERVICE_UNAVAILABLE, "Failed to publish to Kafka: " + other.reply());
            };
        });
    }
}
