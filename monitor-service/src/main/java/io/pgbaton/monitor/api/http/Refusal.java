package io.pgbaton.monitor.api.http;

import io.pgbaton.monitor.history.History;
import io.pgbaton.service.access.AccessVerdict;
import io.pgbaton.service.problem.Problem;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;

/// Creates the exceptions that fail a request with a problem details response.
public final class Refusal {

    private Refusal() {}

    public static WebApplicationException badRequest(String line) {
        return with(Response.Status.BAD_REQUEST, line);
    }

    public static WebApplicationException away(History.Unavailable problem) {
        return with(Response.Status.SERVICE_UNAVAILABLE, String.valueOf(problem.getMessage()));
    }

    static WebApplicationException unknown(String line) {
        return with(Response.Status.NOT_FOUND, line);
    }

    /// Throws unless the verdict allows the request.
    public static void unless(AccessVerdict verdict) {
        switch (verdict) {
            case AccessVerdict.Allowed _ -> {
                // Continue with the request.
            }
            case AccessVerdict.LoginNeeded _ -> throw with(Response.Status.UNAUTHORIZED, "authentication required");
            case AccessVerdict.Refused(String why) -> throw with(Response.Status.FORBIDDEN, why);
            case AccessVerdict.Hidden(String why) -> throw unknown(why);
        }
    }

    private static WebApplicationException with(Response.Status status, String line) {
        return new WebApplicationException(
                Problem.of(status.getStatusCode(), line).response());
    }
}
