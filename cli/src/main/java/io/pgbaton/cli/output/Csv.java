package io.pgbaton.cli.output;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats lines of comma-separated values (RFC 4180). A quote within a field is doubled.
public final class Csv {

    private static final Pattern FORMULA = Pattern.compile("\\s*+[=+@-].|[\\t\\r]", Pattern.DOTALL);
    private static final Pattern NUMBER = Pattern.compile("[+-]\\d+(\\.\\d+)?");

    private Csv() {}

    /// Quotes fields only where necessary, to match repmgr's output.
    public static String line(Object... fields) {
        return Stream.of(fields)
                .map(Csv::withoutFormula)
                .map(field -> isPlain(field) ? field : quoted(field))
                .collect(Collectors.joining(","));
    }

    /// Quotes every field, as repmgr does for `node status` and `node check`.
    public static String quotedLine(Object... fields) {
        return Stream.of(fields).map(Csv::withoutFormula).map(Csv::quoted).collect(Collectors.joining(","));
    }

    /// A spreadsheet evaluates even a quoted field. A leading apostrophe makes it text.
    private static String withoutFormula(Object value) {
        String field = String.valueOf(value);
        return FORMULA.matcher(field).lookingAt() && !NUMBER.matcher(field).matches() ? "'" + field : field;
    }

    private static boolean isPlain(String field) {
        return field.chars().noneMatch(c -> c == '"' || c == ',' || c == '\n' || c == '\r');
    }

    private static String quoted(String field) {
        return '"' + field.replace("\"", "\"\"") + '"';
    }
}
