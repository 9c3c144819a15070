package io.pgbaton.notifier.api;

import io.pgbaton.notifier.IncidentAcknowledger;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.receiver.AcknowledgementWebhook;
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
    private static final int MAX_BODY_BYTES = 256 * 1024;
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
        return handle("pagerduty", headers, body);
    }

    /// Handles interactivity requests from a Slack app.
    @POST
    @Path("slack")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response slack(@Context HttpHeaders headers, byte[] body) {
        return handle("slack", headers, body);
    }

    private Response handle(String kind, HttpHeaders headers, byte[] body) {
        if (body.length > MAX_BODY_BYTES) {
            return Response.status(TOO_LARGE).build();
        }
        AcknowledgementWebhook.Callback call = new AcknowledgementWebhook.Callback(
                name -> Objects.requireNonNullElse(headers.getHeaderString(name), ""),
                new String(body, StandardCharsets.UTF_8));
        return ApiResponses.of(service, operations -> switch (new IncidentAcknowledger(operations)
                .handleCallback(kind, call, Instant.now())) {
            case IncidentAcknowledger.InvalidSignature _ -> {
                LOG.debug("Rejected a request to hooks/{} ({} bytes): invalid or expired signature", kind, body.length);
                yield ApiResponses.error(Response.Status.UNAUTHORIZED, "Invalid or expired signature");
            }
            case IncidentAcknowledger.Acknowledged(List<String> incidents) ->
                ApiResponses.ok(Map.of("acknowledged", incidents));
            case IncidentAcknowledger.TemporaryFailure(String why) ->
                ApiResponses.error(Response.Status.SERVICE_UNAVAILABLE, "Failed to publish to Kafka: " + why);
        });
    }
}
