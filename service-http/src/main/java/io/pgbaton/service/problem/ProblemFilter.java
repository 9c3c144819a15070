package io.pgbaton.service.problem;

import io.pgbaton.contracts.json.JsonCodec;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import org.jspecify.annotations.Nullable;

/// Has every error that a resource answers be a [Problem], also one that it told as `{"error":"…"}`, and one of
/// the framework's that says nothing. Pages stay as they are.
@Provider
public class ProblemFilter implements ContainerResponseFilter {

    private static final int FIRST_ERROR = 400;
    private static final MediaType PROBLEM = MediaType.valueOf(Problem.MEDIA_TYPE);

    private record Told(@Nullable String error) {}

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        int status = response.getStatus();
        if (status < FIRST_ERROR || PROBLEM.isCompatible(response.getMediaType())) {
            return;
        }
        if (!response.hasEntity()) {
            answer(response, Problem.of(status, sentence(status, request.getMethod(), path(request))));
        } else if (response.getEntity() instanceof byte[] json
                && JsonCodec.read(json, Told.class) instanceof JsonCodec.Known<Told>(Told(String error))
                && error != null) {
            answer(response, Problem.of(status, error));
        }
    }

    private static void answer(ContainerResponseContext response, Problem problem) {
        response.setEntity(JsonCodec.write(problem), null, PROBLEM);
    }

    private static String path(ContainerRequestContext request) {
        return "/" + request.getUriInfo().getPath().replaceFirst("^/+", "");
    }

    static String sentence(int status, String method, String path) {
        return switch (status) {
            case 400 -> "this request cannot be read";
            case 404 -> "there is nothing at " + path;
            case 405 -> "no " + method + " at " + path + ": the header Allow says what there is";
            case 406 -> path + " is not made in what Accept asks for: application/json is";
            case 413 -> "the body is too large";
            case 414 -> "the address is too long";
            case 415 -> "only JSON is taken: say Content-Type: application/json";
            case 431 -> "the headers are too long";
            default -> status + " " + Problem.of(status, "").title();
        };
    }
}
