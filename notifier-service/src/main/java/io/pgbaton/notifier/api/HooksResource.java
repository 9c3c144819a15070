package io.pgbaton.notifier.api;

import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.answering.Answering;
import io.pgbaton.notifier.operate.TakingOn;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Receives incident acknowledgments from paging and chat services. These routes require no login, because each
/// request is authenticated by its signature.
@Path("/api/v1/hooks")
@Blocking
public class HooksResource {

    private static final Logger LOG = LoggerFactory.getLogger(HooksResource.class);
    private static final int LONGEST = 256 * 1024;
    private static final int TOO_LARGE = 413;

    private final NotifierService service;

    HooksResource(NotifierService service) {
        this.service = service;
    }

    /// Handles PagerDuty v3 webhooks.
    @POST
    @Path("pagerduty")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response pagerDuty(@Context HttpHeaders headers, byte[] body) {
        return answer("pagerduty", headers, body);
    }

    /// Handles interactivity requests from a Slack app.
    @POST
    @Path("slack")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response slack(@Context HttpHeaders headers, byte[] body) {
        return answer("slack", headers, body);
    }

    private Response answer(String kind, HttpHeaders headers, byte[] body) {
        if (body.length > LONGEST) {
            return Response.status(TOO_LARGE).build();
        }
        Answering.Call call = new Answering.Call(
                name -> Objects.requireNonNullElse(headers.getHeaderString(name), ""),
                new String(body, StandardCharsets.UTF_8));
        return Answers.of(service, operations -> switch (new TakingOn(operations).hear(kind, call, Instant.now())) {
            case TakingOn.Stranger _ -> {
                LOG.debug(
                        "Rejected a request to hooks/{} ({} bytes): invalid or expired signature", kind, body.length);
                yield Answers.error(Response.Status.UNAUTHORIZED, "Invalid or expired signature");
            }
            case TakingOn.Done(List<String> incidents) -> Answers.good(Map.of("acknowledged", incidents));
            case TakingOn.NotNow(String why) ->
                Answers.error(Response.Status.SERVICE_UNAVAILABLE, "Failed to publish to Kafka: " + why);
        });
    }
}
