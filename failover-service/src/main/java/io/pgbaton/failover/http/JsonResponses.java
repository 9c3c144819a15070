package io.pgbaton.failover.http;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.service.access.AccessVerdict;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Optional;

/// Builds JSON responses with the contracts' codec, and one-line error responses.
final class JsonResponses {

    private JsonResponses() {}

    static Response json(Response.StatusType status, Object value) {
        return Response.status(status)
                .type(MediaType.APPLICATION_JSON)
                .entity(JsonCodec.write(value))
                .build();
    }

    static Response error(Response.StatusType status, String message) {
        return json(status, Map.of("error", message));
    }

    /// Returns the error response, or empty if access is allowed.
    static Optional<Response> refusal(AccessVerdict verdict) {
        return switch (verdict) {
            case AccessVerdict.Allowed _ -> Optional.empty();
            case AccessVerdict.LoginNeeded _ ->
                Optional.of(error(Response.Status.UNAUTHORIZED, "Authentication required"));
            case AccessVerdict.Refused(String why) -> Optional.of(error(Response.Status.FORBIDDEN, why));
            case AccessVerdict.Hidden(String why) -> Optional.of(error(Response.Status.NOT_FOUND, why));
        };
    }

    static Response notCaughtUp() {
        return error(
                Response.Status.SERVICE_UNAVAILABLE,
                "The failover service has not caught up with Kafka yet. Try again.");
    }

    static Response unknown(ClusterId cluster) {
        return error(Response.Status.NOT_FOUND, "Unknown cluster \"" + cluster + "\"");
    }
}
