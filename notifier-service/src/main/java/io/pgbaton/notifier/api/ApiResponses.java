package io.pgbaton.notifier.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.NotifierOperations;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.service.problem.Problem;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;

/// Builds JSON responses. An error is `{"error": "…"}` with a human-readable message.
final class ApiResponses {

    private static final int MAX_NAME_LENGTH = 100;

    private ApiResponses() {}

    /// An operation that may need the history database.
    @FunctionalInterface
    interface Work {
        Response on(NotifierOperations operations) throws DeliveryLogException, InvalidSubscriptionsException;
    }

    static Response of(NotifierService service, Work work) {
        try {
            return service.operations().isEmpty()
                    ? error(Response.Status.SERVICE_UNAVAILABLE, "The notifier is still starting")
                    : work.on(service.operations().get());
        } catch (InvalidSubscriptionsException e) {
            return invalid(e);
        } catch (DeliveryLogException e) {
            return error(Response.Status.SERVICE_UNAVAILABLE, "The history database is unavailable: " + e.getMessage());
        }
    }

    static Response ok(Object value) {
        return Response.ok(JsonCodec.write(value))
                .type(MediaType.APPLICATION_JSON)
                .build();
    }

    static Response badRequest(String text) {
        return error(Response.Status.BAD_REQUEST, text);
    }

    /// Builds a 400 response that includes the line and field of the error.
    private static Response invalid(InvalidSubscriptionsException exception) {
        ObjectNode problem = JsonCodec.mapper()
                .valueToTree(Problem.of(
                        Response.Status.BAD_REQUEST.getStatusCode(), String.valueOf(exception.getMessage())));
        if (exception.line() > 0) {
            problem.put("line", exception.line());
        }
        problem.put("field", exception.field());
        return Response.status(Response.Status.BAD_REQUEST)
                .entity(JsonCodec.write(problem))
                .type(Problem.MEDIA_TYPE)
                .build();
    }

    static Response notFound(String text) {
        return error(Response.Status.NOT_FOUND, text);
    }

    static Response error(Response.Status status, String text) {
        return error(status.getStatusCode(), text);
    }

    static Response error(int status, String text) {
        return Response.status(status)
                .entity(JsonCodec.write(Map.of("error", text)))
                .type(MediaType.APPLICATION_JSON)
                .build();
    }

    /// Whether `by` is an acceptable user name.
    static boolean isValidUserName(String by) {
        return !by.isBlank() && by.length() <= MAX_NAME_LENGTH;
    }
}
