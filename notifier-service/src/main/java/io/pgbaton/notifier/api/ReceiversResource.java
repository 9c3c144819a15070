package io.pgbaton.notifier.api;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.NotifierOperations;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.service.login.CurrentCaller;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;

/// Lists receivers, previews their messages and sends test notifications.
@Path("/api/v1/targets")
@Blocking
public class ReceiversResource {

    private final NotifierService service;
    private final CurrentCaller callers;

    ReceiversResource(NotifierService service, CurrentCaller callers) {
        this.service = service;
        this.callers = callers;
    }

    record TestRequest(String target, String by) {}

    /// `result` is delivered, failed, refused or gone.
    record TestResult(String target, String result, String reply, long millis) {}

    @GET
    public Response list() {
        return ApiResponses.of(service, operations -> ApiResponses.ok(operations.targets()));
    }

    /// Returns the message that a receiver would get for an event of this type.
    @GET
    @Path("preview")
    public Response preview(
            @QueryParam("target") @DefaultValue("") String target,
            @QueryParam("event") @DefaultValue("failover_promote") String event) {
        Optional<EventKind> kind = EventKind.named(event);
        if (kind.isEmpty()) {
            return ApiResponses.badRequest(
                    "\"" + PrintableText.of(event) + "\" is not an event type; see docs/reference/events.md");
        }
        return ApiResponses.of(
                service,
                operations -> operations
                        .preview(target, kind.get())
                        .map(ApiResponses::ok)
                        .orElseGet(() -> unknown(target, operations)));
    }

    private static Response unknown(String target, NotifierOperations operations) {
        return ApiResponses.notFound("Unknown receiver \"" + PrintableText.of(target) + "\". Configured receivers: "
                + String.join(", ", operations.targets()));
    }

    @POST
    @Path("test")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response test(byte[] body) {
        if (!(JsonCodec.read(body, TestRequest.class) instanceof JsonCodec.Known<TestRequest>(TestRequest request))
                || !ApiResponses.isValidUserName(request.by())) {
            return ApiResponses.badRequest(
                    "The request body must name the receiver and the user: {\"target\":\"…\",\"by\":\"…\"}");
        }
        String user = callers.get().nameWithRemark(request.by());
        return ApiResponses.of(service, operations -> {
            long startNanos = System.nanoTime();
            try {
                Optional<AttemptOutcome> outcome = operations.test(request.target(), user);
                long millis = (System.nanoTime() - startNanos) / 1_000_000;
                return outcome.map(one ->
                                ApiResponses.ok(new TestResult(request.target(), one.label(), one.reply(), millis)))
                        .orElseGet(() -> unknown(request.target(), operations));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return ApiResponses.error(Response.Status.SERVICE_UNAVAILABLE, "The notifier is shutting down");
            }
        });
    }
}
