package io.pgbaton.fleet.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Generates the tables of docs/reference/metrics.md, one per component, from the output of `/metrics`.
public final class MetricsReference {

    private static final Path FILE =
            Path.of(System.getProperty("pgbaton.repository"), "docs", "reference", "metrics.md");
    private static final String END = "\n\n<!-- end -->";
    private static final Pattern COMMENT = Pattern.compile("# (HELP|TYPE) (pgbaton_\\S+) (.*)");
    private static final Pattern SAMPLE = Pattern.compile("(pgbaton_\\w+)(?:\\{(.*)\\})? .*");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");
    private static final Pattern HISTOGRAM_SUFFIX = Pattern.compile("_(bucket|sum|count)$");
    /// Metrics that every service and agent exports. The reference lists them once.
    private static final Set<String> COMMON_METRICS = Set.of(
            "pgbaton_build_info",
            "pgbaton_signatures_refused_total",
            "pgbaton_logins_refused_total",
            "pgbaton_certificate_remaining_ratio");

    private MetricsReference() {}

    private record Family(String type, String help, Set<String> labels) {

        private static final Family UNKNOWN = new Family("", "", Set.of());

        private String row(String name) {
            return "| `%s` | %s | %s | %s |"
                    .formatted(
                            name,
                            type,
                            labels.isEmpty()
                                    ? "–"
                                    : labels.stream()
                                            .map(label -> "`" + label + "`")
                                            .collect(Collectors.joining(", ")),
                            help);
        }
    }

    /// Compares `section` of the reference with `metrics`, and returns a description of the mismatch, if any. With
    /// `-Dpgbaton.docs.write=true`, regenerates the section instead.
    public static Optional<String> difference(String section, String metrics) {
        try {
            String text = Files.readString(FILE);
            String begin = "<!-- " + section + ": printed from the code -->\n\n";
            int from = text.indexOf(begin) + begin.length();
            int to = text.indexOf(END, from);
            String table = table(metrics);
            if (Boolean.getBoolean("pgbaton.docs.write")) {
                Files.writeString(FILE, text.substring(0, from) + table + text.substring(to));
                return Optional.empty();
            }
            return text.substring(from, to).equals(table)
                    ? Optional.empty()
                    : Optional.of(section
                            + " in docs/reference/metrics.md is out of date (regenerate it with -Dpgbaton.docs.write=true). Expected:\n"
                            + table);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns every metric name in the reference tables.
    public static Set<String> names() {
        try {
            return Pattern.compile("(?m)^\\| `(\\w+)` \\|")
                    .matcher(Files.readString(FILE))
                    .results()
                    .map(found -> found.group(1))
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String table(String metrics) {
        Map<String, Family> families = new TreeMap<>();
        metrics.lines().forEach(line -> read(families, line));
        families.keySet()
                .removeIf(name -> COMMON_METRICS.contains(name)
                        || (name.endsWith("_max") && families.containsKey(name.substring(0, name.length() - 4))));
        return "| Metric | Type | Labels | Description |\n| --- | --- | --- | --- |\n"
                + families.entrySet().stream()
                        .map(family -> family.getValue().row(family.getKey()))
                        .collect(Collectors.joining("\n"));
    }

    private static void read(Map<String, Family> families, String line) {
        Matcher comment = COMMENT.matcher(line);
        Matcher sample = SAMPLE.matcher(line);
        if (comment.matches()) {
            boolean help = comment.group(1).equals("HELP");
            families.merge(
                    comment.group(2),
                    new Family(help ? "" : comment.group(3), help ? comment.group(3) : "", Set.of()),
                    (one, other) -> new Family(one.type() + other.type(), one.help() + other.help(), one.labels()));
        } else if (sample.matches()) {
            String name = families.containsKey(sample.group(1))
                    ? sample.group(1)
                    : HISTOGRAM_SUFFIX.matcher(sample.group(1)).replaceFirst("");
            Family known = families.getOrDefault(name, Family.UNKNOWN);
            Set<String> labels = new TreeSet<>(known.labels());
            LABEL.matcher(Optional.ofNullable(sample.group(2)).orElse(""))
                    .results()
                    .map(found -> found.group(1))
                    .filter(label -> !label.equals("le"))
                    .forEach(labels::add);
            families.put(name, new Family(known.type(), known.help(), labels));
        }
    }
}
