package io.pgbaton.cli.output;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats lines of comma-separated values (RFC 4180). A quote within a field is doubled.
public final class Csv {

    private Csv() {}

    /// Quotes fields only where necessary, to match repmgr's output.
    public static String line(Object... fields) {
        return Stream.of(fields)
                .map(String::valueOf)
                .map(field -> isPlain(field) ? field : quoted(field))
                .collect(Collectors.joining(","));
    }

    /// Quotes every field, as repmgr does for `node status` and `node check`.
    public static String quotedLine(Object... fields) {
        return Stream.of(fields).map(String::valueOf).map(Csv::quoted).collect(Collectors.joining(","));
    }

    private static boolean isPlain(String field) {
        return field.chars().noneMatch(c -> c == '"' || c == ',' || c == '\n' || c == '\r');
    }

    private static String quoted(String field) {
        return '"' + field.replace("\"", "\"\"") + '"';
    }
}
