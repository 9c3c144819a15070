package io.pgbaton.service.problem;

import io.pgbaton.contracts.json.JsonCodec;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import jakarta.ws.rs.core.Response;

/// The body of every error response (RFC 9457). `title` names the status. `detail` explains what was wrong and how
/// to correct it. `error` repeats `detail` for older clients.
public record Problem(String type, String title, int status, String detail, String error) {

    public static final String MEDIA_TYPE = "application/problem+json";

    /// Indicates that the status code alone identifies the problem.
    private static final String DEFAULT_TYPE = "about:blank";

    private static final int MISDIRECTED = 421;

    public static Problem of(int status, String detail) {
        return new Problem(DEFAULT_TYPE, title(status), status, detail, detail);
    }

    private static String title(int status) {
        Response.Status known = Response.Status.fromStatusCode(status);
        if (known != null) {
            return known.getReasonPhrase();
        }
        return status == MISDIRECTED ? "Misdirected Request" : "Error";
    }

    public Response response() {
        return Response.status(status)
                .type(MEDIA_TYPE)
                .entity(JsonCodec.write(this))
                .build();
    }

    /// Sends this problem from a Vert.x handler, outside of any REST resource.
    public void end(HttpServerResponse response) {
        response.setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, MEDIA_TYPE)
                .end(Buffer.buffer(JsonCodec.write(this)));
    }
}
