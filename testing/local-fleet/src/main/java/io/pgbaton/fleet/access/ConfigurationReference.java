package io.pgbaton.fleet.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The tables in docs/reference/configuration.md. Tests generate their rows from the code.
public final class ConfigurationReference {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\|.*\\| ([^|]*) \\|$");
    private static final String END = "\n\n<!-- end -->";

    private ConfigurationReference() {}

    /// Returns the description of every setting on the page, by name.
    public static Map<String, String> descriptions() throws IOException {
        return ROW.matcher(Files.readString(file()))
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2), (first, _) -> first));
    }

    /// Returns the table of `section`. With `-Dpgbaton.docs.write=true`, first replaces it with `generated`.
    public static String table(String section, String generated) throws IOException {
        String text = Files.readString(file());
        String begin = "<!-- " + section + ": printed from the code -->\n\n";
        int from = text.indexOf(begin) + begin.length();
        int to = text.indexOf(END, from);
        if (!Boolean.getBoolean("pgbaton.docs.write")) {
            return text.substring(from, to);
        }
        Files.writeString(file(), text.substring(0, from) + generated + text.substring(to));
        return generated;
    }

    private static Path file() {
        return Path.of(System.getProperty("pgbaton.repository"), "docs", "reference", "configuration.md");
    }
}
