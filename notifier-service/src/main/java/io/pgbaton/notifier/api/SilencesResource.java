package io.pgbaton.notifier.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.LabelMatcher;
import io.pgbaton.notifier.route.Silence;
import io.pgbaton.service.login.CurrentCaller;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Lists, creates and expires silences. Every silence has an end time and a reason.
@Path("/api/v1/silences")
@Blocking
public class SilencesResource {

    private static final String PATTERN = "[a-z0-9_*?-]{1,100}";
    private static final int MAX_REASON_LENGTH = 500;
    private static final Duration MAX_DURATION = Duration.ofDays(90);

    private final NotifierService service;
    private final CurrentCaller callers;

    SilencesResource(NotifierService service, CurrentCaller callers) {
        this.service = service;
        this.callers = callers;
    }

    /// `clusters` and `what` are glob patterns. `from` defaults to the current time. `labels` holds the matchers of
    /// a silence imported from Alertmanager.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record SilenceBody(
            @Nullable String id,
            String clusters,
            @Nullable String what,
            @Nullable Instant from,
            Instant until,
            String by,
            String reason,
            @Nullable String labels) {

        static SilenceBody of(Silence silence) {
            return new SilenceBody(
                    silence.id(),
                    silence.scope().clusters().pattern(),
                    silence.scope().what().pattern(),
                    silence.from(),
                    silence.until(),
                    silence.origin().by(),
                    silence.origin().reason(),
                    silence.scope().labels().isEmpty()
                            ? null
                            : silence.scope().labels().stream()
                                    .map(LabelMatcher::toString)
                                    .collect(Collectors.joining(",", "{", "}")));
        }
    }

    @GET
    public Response list() {
        return ApiResponses.of(
                service,
                operations -> ApiResponses.ok(operations.silences().list(Instant.now()).stream()
                        .map(SilenceBody::of)
                        .toList()));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response create(byte[] body) {
        if (!(JsonCodec.read(body, SilenceBody.class) instanceof JsonCodec.Known<SilenceBody>(SilenceBody request))) {
            return ApiResponses.badRequest("Invalid silence. Expected:"
                    + " {\"clusters\":\"orders*\",\"until\":\"…\",\"by\":\"…\",\"reason\":\"…\"}");
        }
        Instant now = Instant.now();
        String what = request.what() == null ? Glob.ANY.pattern() : request.what();
        Instant from = request.from() == null ? now : request.from();
        if (!request.clusters().matches(PATTERN) || !what.matches(PATTERN)) {
            return ApiResponses.badRequest(
                    "\"clusters\" and \"what\" must be name patterns consisting of a-z, 0-9, _, -, * and ?");
        }
        if (!ApiResponses.isValidUserName(request.by())
                || request.reason().isBlank()
                || request.reason().length() > MAX_REASON_LENGTH) {
            return ApiResponses.badRequest(
                    "A silence requires a user name in \"by\" and a \"reason\" of at most 500 characters");
        }
        if (!request.until().isAfter(now)
                || !request.until().isAfter(from)
                || request.until().isAfter(now.plus(MAX_DURATION))) {
            return ApiResponses.badRequest("\"until\" " + request.until()
                    + " is out of range: it must be in the future, after \"from\", and at most " + MAX_DURATION.toDays()
                    + " days from now");
        }
        Silence silence = new Silence(
                UUID.randomUUID().toString(),
                new Silence.Scope(new Glob(request.clusters()), new Glob(what), false),
                from,
                request.until(),
                new Silence.Origin(callers.get().nameWithRemark(request.by()), request.reason()));
        return ApiResponses.of(service, operations -> {
            operations.silences().save(List.of(silence));
            return ApiResponses.ok(SilenceBody.of(silence));
        });
    }

    @POST
    @Path("{id}/end")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response end(@PathParam("id") String id) {
        return ApiResponses.of(
                service,
                operations -> operations.silences().expire(id, Instant.now())
                        ? ApiResponses.ok(Map.of("ended", id))
                        : ApiResponses.notFound("Silence " + id + " does not exist or has expired"));
    }
}
