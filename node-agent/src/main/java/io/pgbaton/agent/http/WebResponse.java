package io.pgbaton.agent.http;

import io.pgbaton.contracts.json.JsonCodec;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.TreeMap;

/// An HTTP response. The body is omitted for `HEAD` and `OPTIONS`.
public record WebResponse(int status, Map<String, String> headers, Body body) {

    private static final String CONTENT_TYPE = "Content-Type";

    public WebResponse {
        headers = Map.copyOf(headers);
    }

    public sealed interface Body {}

    public record Buffered(Buffer bytes) implements Body {}

    /// A body that need not fit into memory. Allowed only if [WebRoutes#mayBlock] is true for the request.
    public record Streamed(long length, Source source) implements Body {}

    /// Writes exactly the declared number of bytes.
    public interface Source {
        void writeTo(OutputStream out) throws IOException;
    }

    public static WebResponse text(int status, String body) {
        return of(status, "text/plain; charset=utf-8", Buffer.buffer(body));
    }

    public static WebResponse json(int status, Object body) {
        return of(status, "application/json", Buffer.buffer(JsonCodec.write(body)));
    }

    public static WebResponse of(int status, String type, Buffer body) {
        return new WebResponse(status, Map.of(CONTENT_TYPE, type), new Buffered(body));
    }

    public static WebResponse streamed(long length, Source source) {
        return new WebResponse(200, Map.of(CONTENT_TYPE, "application/octet-stream"), new Streamed(length, source));
    }

    public WebResponse withHeaders(Map<String, String> extra) {
        Map<String, String> all = new TreeMap<>(headers);
        all.putAll(extra);
        return new WebResponse(status, all, body);
    }
}
