package io.pgbaton.monitor.api.stream;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A client's position in the event stream, sent as the server-sent event `id` and returned in `Last-Event-ID`. The
/// sequence number is exact but valid only for the monitor process (`run`) that issued it; other processes use the
/// timestamp.
record StreamCursor(String run, long number, Instant logged) {

    private static final Pattern ID = Pattern.compile("([0-9a-z]{1,13})\\.(\\d{1,18})\\.(\\d{1,14})");

    /// Returns empty if the ID is malformed, for example because an earlier version issued it.
    static Optional<StreamCursor> parse(String id) {
        Matcher parts = ID.matcher(id.strip());
        return parts.matches()
                ? Optional.of(new StreamCursor(
                        parts.group(1),
                        Long.parseLong(parts.group(2)),
                        Instant.ofEpochMilli(Long.parseLong(parts.group(3)))))
                : Optional.empty();
    }

    String id() {
        return run + "." + number + "." + logged.toEpochMilli();
    }
}
