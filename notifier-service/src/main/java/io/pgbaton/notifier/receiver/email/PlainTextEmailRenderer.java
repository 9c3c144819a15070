package io.pgbaton.notifier.receiver.email;

import java.util.Map;

/// Renders the plain-text body of an email: a summary followed by a two-column table.
final class PlainTextEmailRenderer {

    private static final int WIDTH = 76;

    private PlainTextEmailRenderer() {}

    static String render(String summary, Map<String, String> facts, Map<String, String> data, String footer) {
        StringBuilder text = new StringBuilder();
        text.append(wrapped(summary)).append("\n\n");
        columns(facts, text);
        if (!data.isEmpty()) {
            text.append("\nDetails\n");
            columns(data, text);
        }
        return text.append("\n-- \n").append(footer).append('\n').toString();
    }

    private static void columns(Map<String, String> rows, StringBuilder text) {
        int width = rows.keySet().stream().mapToInt(String::length).max().orElse(0);
        rows.forEach((name, value) -> text.append("  ")
                .append(name)
                .append(" ".repeat(width - name.length() + 2))
                .append(value.replaceAll("\\R", " "))
                .append('\n'));
    }

    private static String wrapped(String sentence) {
        StringBuilder lines = new StringBuilder();
        int column = 0;
        for (String word : sentence.split("\\s+", -1)) {
            if (column > 0 && column + 1 + word.length() > WIDTH) {
                lines.append('\n');
                column = 0;
            } else if (column > 0) {
                lines.append(' ');
                column++;
            }
            lines.append(word);
            column += word.length();
        }
        return lines.toString();
    }
}
