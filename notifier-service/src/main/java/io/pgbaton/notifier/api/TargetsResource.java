package io.pgbaton.notifier.api;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.operate.Operations;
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
public class TargetsResource {

    private final NotifierService service;
    private final CurrentCaller callers;

    TargetsResource(NotifierService service, CurrentCaller callers) {
        this.service = service;
        this.callers = callers;
    }

    record Wanted(String target, String by) {}

    /// `result` is delivered, failed, refused or gone.
    record Tried(String target, String result, String reply, long millis) {}

    @GET
    public Response list() {
        return Answers.of(service, operations -> Answers.good(operations.targets()));
    }

    /// Returns the message that a receiver would get for an event of this type.
    @GET
    @Path("preview")
    public Response preview(
            @QueryParam("target") @DefaultValue("") String target,
            @QueryParam("event") @DefaultValue("failover_promote") String event) {
        Optional<EventKind> kind = EventKind.named(event);
        if (kind.isEmpty()) {
            return Answers.wrong("\"" + PrintableText.of(event) + "\" is not an event type; see docs/reference/events.md");
        }
        return Answers.of(
                service,
                operations -> operations
                        .preview(target, kind.get())
                        .map(Answers::good)
                        .orElseGet(() -> unknown(target, operations)));
    }

    private static Response unknown(String target, Operations operations) {
        return Answers.missing("Unknown receiver \"" + PrintableText.of(target) + "\". Configured receivers: "
                + String.join(", ", operations.targets()));
    }

    @POST
    @Path("test")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response test(byte[] body) {
        if (!(JsonCodec.read(body, Wanted.class) instanceof JsonCodec.Known<Wanted>(Wanted wanted))
                || !Answers.isName(wanted.by())) {
            return Answers.wrong("The request body must name the receiver and the user: {\"target\":\"…\",\"by\":\"…\"}");
        }
        String who = callers.get().signed(wanted.by());
        return Answers.of(service, operations -> {
            long begun = System.nanoTime();
            try {
                Optional<AttemptOutcome> outcome = operations.test(wanted.target(), who);
                long millis = (System.nanoTime() - begun) / 1_000_000;
                return outcome.map(one -> Answers.good(new Tried(wanted.target(), one.label(), one.reply(), millis)))
                        .orElseGet(() -> unknown(wanted.target(), operations));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Answers.error(Response.Status.SERVICE_UNAVAILABLE, "The notifier is shutting down");
            }
        });
    }
}
