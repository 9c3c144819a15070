package io.pgbaton.monitor.api;

import io.pgbaton.monitor.history.History;
import io.pgbaton.service.access.AccessVerdict;
import io.pgbaton.service.problem.Problem;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;

/// Creates the exceptions that fail a request with a problem details response.
public final class ApiErrors {

    private ApiErrors() {}

    public static WebApplicationException badRequest(String detail) {
        return error(Response.Status.BAD_REQUEST, detail);
    }

    public static WebApplicationException unavailable(History.Unavailable problem) {
        return error(Response.Status.SERVICE_UNAVAILABLE, String.valueOf(problem.getMessage()));
    }

    static WebApplicationException notFound(String detail) {
        return error(Response.Status.NOT_FOUND, detail);
    }

    /// Throws unless the verdict allows the request.
    public static void requireAllowed(AccessVerdict verdict) {
        switch (verdict) {
            case AccessVerdict.Allowed _ -> {
                // Continue with the request.
            }
            case AccessVerdict.LoginNeeded _ -> throw error(Response.Status.UNAUTHORIZED, "authentication required");
            case AccessVerdict.Refused(String why) -> throw error(Response.Status.FORBIDDEN, why);
            case AccessVerdict.Hidden(String why) -> throw notFound(why);
        }
    }

    private static WebApplicationException error(Response.Status status, String detail) {
        return new WebApplicationException(
                Problem.of(status.getStatusCode(), detail).response());
    }
}
