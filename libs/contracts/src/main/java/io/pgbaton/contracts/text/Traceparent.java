package io.pgbaton.contracts.text;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A trace and its parent span in the W3C Trace Context format:
/// `00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01`. `trace` has 32 hexadecimal digits and `span` has 16.
public record Traceparent(String trace, String span) {

    /// The field name in views, event data and CloudEvents.
    public static final String NAME = "traceparent";

    private static final Pattern FORMAT = Pattern.compile("00-([0-9a-f]{32})-([0-9a-f]{16})-[0-9a-f]{2}");

    /// Derives the IDs from `occurrence`, so that a retried decision continues the same trace.
    public static Traceparent of(String occurrence) {
        return new Traceparent(
                hexHash(occurrence), hexHash(occurrence + "|span").substring(0, 16));
    }

    /// Returns empty if the text is null or invalid.
    public static Optional<Traceparent> parse(@Nullable String text) {
        if (text == null) {
            return Optional.empty();
        }
        Matcher matcher = FORMAT.matcher(text);
        return matcher.matches() ? Optional.of(new Traceparent(matcher.group(1), matcher.group(2))) : Optional.empty();
    }

    /// Returns the ID of a child span. The same name always gives the same ID.
    public String child(String name) {
        return hexHash(trace + "|" + name).substring(0, 16);
    }

    private static String hexHash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
    }

    @Override
    public String toString() {
        return "00-" + trace + "-" + span + "-01";
    }
}
