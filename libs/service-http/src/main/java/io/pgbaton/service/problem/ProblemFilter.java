package io.pgbaton.service.problem;

import io.pgbaton.contracts.json.JsonCodec;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import org.jspecify.annotations.Nullable;

/// Converts every error response of a resource to a [Problem], including `{"error":"…"}` bodies and the framework's
/// empty responses. HTML pages are not changed.
@Provider
public class ProblemFilter implements ContainerResponseFilter {

    private static final int FIRST_ERROR = 400;
    private static final MediaType PROBLEM = MediaType.valueOf(Problem.MEDIA_TYPE);

    private record ErrorBody(@Nullable String error) {}

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        int status = response.getStatus();
        if (status < FIRST_ERROR || PROBLEM.isCompatible(response.getMediaType())) {
            return;
        }
        if (!response.hasEntity()) {
            setProblem(response, Problem.of(status, defaultDetail(status, request.getMethod(), path(request))));
        } else if (response.getEntity() instanceof byte[] json
                && JsonCodec.read(json, ErrorBody.class) instanceof JsonCodec.Known<ErrorBody>(ErrorBody(String error))
                && error != null) {
            setProblem(response, Problem.of(status, error));
        }
    }

    private static void setProblem(ContainerResponseContext response, Problem problem) {
        response.setEntity(JsonCodec.write(problem), null, PROBLEM);
    }

    private static String path(ContainerRequestContext request) {
        return "/" + request.getUriInfo().getPath().replaceFirst("^/+", "");
    }

    static String defaultDetail(int status, String method, String path) {
        return switch (status) {
            case 400 -> "The request is malformed";
            case 404 -> "No resource at " + path;
            case 405 ->
                "Method " + method + " is not allowed for " + path + ". See the Allow header for the supported methods";
            case 406 -> path + " is not available in the format that the Accept header requests. Use application/json";
            case 413 -> "The request body is too large";
            case 414 -> "The request URI is too long";
            case 415 -> "Only JSON is accepted. Set Content-Type: application/json";
            case 431 -> "The request headers are too large";
            default -> status + " " + Problem.of(status, "").title();
        };
    }
}
