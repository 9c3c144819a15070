package io.pgbaton.failover.trace;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A span in the OTLP JSON format (OTLP 1, `opentelemetry.proto.trace.v1.Span`). Times are nanoseconds since 1970,
/// as strings. A `kind` of 1 is an internal span.
record OtlpSpan(
        String traceId,
        String spanId,
        @Nullable String parentSpanId,
        String name,
        int kind,
        String startTimeUnixNano,
        String endTimeUnixNano,
        List<Attribute> attributes,
        Status status) {

    /// A string attribute. The key of `value` is the name of its type.
    record Attribute(String key, Map<String, String> value) {

        static Attribute of(String key, Object value) {
            return new Attribute(key, Map.of("stringValue", value.toString()));
        }
    }

    /// 1 is OK and 2 is an error.
    record Status(int code) {}

    static String nanos(Instant time) {
        return time.getEpochSecond() + String.format(Locale.ROOT, "%09d", time.getNano());
    }

    /// The body of a request to a collector (`ExportTraceServiceRequest`).
    static Map<String, Object> request(List<OtlpSpan> spans) {
        return Map.of(
                "resourceSpans",
                List.of(Map.of(
                        "resource",
                        Map.of("attributes", List.of(Attribute.of("service.name", "pgbaton-failover"))),
                        "scopeSpans",
                        List.of(Map.of("scope", Map.of("name", "io.pgbaton.failover"), "spans", spans)))));
    }
}
