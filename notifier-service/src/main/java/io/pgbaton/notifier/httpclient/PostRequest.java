package io.pgbaton.notifier.httpclient;

import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/// An HTTP POST request to a receiver.
public record PostRequest(
        HttpAddress to, Map<String, String> headers, String body, ReceiverResponse.Convention convention) {

    private static final String CONTENT_TYPE = "content-type";

    public PostRequest(HttpAddress to, Map<String, String> headers, String body) {
        this(to, headers, body, ReceiverResponse.Convention.DEFAULT);
    }

    public PostRequest expecting(ReceiverResponse.Convention responses) {
        return new PostRequest(to, headers, body, responses);
    }

    public static PostRequest json(HttpAddress to, Object body) {
        return new PostRequest(
                to,
                Map.of(CONTENT_TYPE, "application/json"),
                new String(JsonCodec.write(body), StandardCharsets.UTF_8));
    }

    public static PostRequest of(HttpAddress to, String contentType, String body) {
        return new PostRequest(to, Map.of(CONTENT_TYPE, contentType), body);
    }

    public PostRequest with(String header, String value) {
        return with(Map.of(header, value));
    }

    public PostRequest with(Map<String, String> additional) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.putAll(additional);
        return new PostRequest(to, all, body, convention);
    }

    /// Omits the headers, which may contain secrets.
    @Override
    public String toString() {
        return "POST " + to;
    }
}
