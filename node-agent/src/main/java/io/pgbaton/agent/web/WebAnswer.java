package io.pgbaton.agent.web;

import io.pgbaton.contracts.json.JsonCodec;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.TreeMap;

/// An HTTP response. The body is omitted for `HEAD` and `OPTIONS`.
public record WebAnswer(int status, Map<String, String> headers, Body body) {

    private static final String TYPE = "Content-Type";

    public WebAnswer {
        headers = Map.copyOf(headers);
    }

    public sealed interface Body {}

    public record Whole(Buffer bytes) implements Body {}

    /// A body that need not fit into memory. Allowed only if [WebSite#waits] is true for the request.
    public record Streamed(long length, Source source) implements Body {}

    /// Writes exactly the declared number of bytes.
    public interface Source {
        void writeTo(OutputStream out) throws IOException;
    }

    public static WebAnswer text(int status, String body) {
        return of(status, "text/plain; charset=utf-8", Buffer.buffer(body));
    }

    public static WebAnswer json(int status, Object body) {
        return of(status, "application/json", Buffer.buffer(JsonCodec.write(body)));
    }

    public static WebAnswer of(int status, String type, Buffer body) {
        return new WebAnswer(status, Map.of(TYPE, type), new Whole(body));
    }

    public static WebAnswer streamed(long length, Source source) {
        return new WebAnswer(200, Map.of(TYPE, "application/octet-stream"), new Streamed(length, source));
    }

    public WebAnswer with(Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(headers);
        all.putAll(more);
        return new WebAnswer(status, all, body);
    }
}
