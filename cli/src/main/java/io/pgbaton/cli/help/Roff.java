package io.pgbaton.cli.help;

import java.util.ArrayList;
import java.util.List;

/// Builds a document with the roff `man` macros. All text is escaped, so it is rendered literally.
final class Roff {

    private final List<String> lines = new ArrayList<>();

    /// Writes the title line. It omits the date so that builds are reproducible.
    Roff title(String name, String version) {
        lines.add(".TH \"" + name + "\" \"1\" \"\" \"" + version + "\" \"pgbaton\"");
        // Disable hyphenation and justification, because readers copy options and paths from the page.
        lines.add(".nh");
        lines.add(".ad l");
        return this;
    }

    Roff section(String heading) {
        lines.add(".SH " + heading);
        return this;
    }

    Roff paragraph(String text) {
        lines.add(".PP");
        return text(text);
    }

    /// Writes a definition list item: a bold term followed by its description.
    Roff item(String bold, String text) {
        lines.add(".TP");
        lines.add("\\fB" + escaped(bold) + "\\fR");
        return text(text);
    }

    Roff text(String text) {
        String escaped = escaped(text);
        // roff would interpret a line that starts with one of these characters as a request.
        lines.add(escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" + escaped : escaped);
        return this;
    }

    Roff bold(String text) {
        lines.add("\\fB" + escaped(text) + "\\fR");
        return this;
    }

    /// Writes lines with their line breaks and spaces preserved.
    Roff verbatim(List<String> content) {
        lines.add(".PP");
        lines.add(".nf");
        content.forEach(this::text);
        lines.add(".fi");
        return this;
    }

    String page() {
        return String.join("\n", lines) + "\n";
    }

    /// Escapes text for roff. Hyphens become minus signs so that a copied option works, and non-ASCII characters
    /// become Unicode escapes.
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(point -> {
            switch (point) {
                case '\\' -> escaped.append("\\e");
                case '-' -> escaped.append("\\-");
                case '\'' -> escaped.append("\\(aq");
                case '`' -> escaped.append("\\(ga");
                case '^' -> escaped.append("\\(ha");
                case '~' -> escaped.append("\\(ti");
                default -> {
                    if (point < 128) {
                        escaped.appendCodePoint(point);
                    } else {
                        escaped.append(String.format("\\[u%04X]", point));
                    }
                }
            }
        });
        return escaped.toString();
    }
}
