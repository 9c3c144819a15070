package io.pgbaton.fleet.access;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Validates `/metrics` output as strictly as `promtool check metrics`: Prometheus text format 0.0.4 and the naming
/// conventions.
public final class MetricsLinter {

    private static final Pattern COMMENT = Pattern.compile("# (HELP|TYPE) ([a-zA-Z_:][a-zA-Z0-9_:]*) ?(.*)");
    private static final String LABEL = "[a-zA-Z_][a-zA-Z0-9_]*=\"(?:[^\"\\\\\n]|\\\\[\\\\\"n])*\"";
    private static final Pattern SAMPLE = Pattern.compile("([a-zA-Z_:][a-zA-Z0-9_:]*)(\\{(?:" + LABEL + "(?:," + LABEL
            + ")*,?)?})? (NaN|[+-]Inf|[-+0-9.eE]+)( \\d+)?");
    private static final Pattern ABBREVIATED =
            Pattern.compile(".*_(ns|ms|millis|milliseconds|secs|kb|kib|mb|mib)(_.*)?");
    private static final Set<String> HISTOGRAM_SUFFIXES = Set.of("_bucket", "_sum", "_count");

    private final Map<String, String> types = new HashMap<>();
    private final Map<String, String> helps = new HashMap<>();
    private final Set<String> series = new HashSet<>();
    private final Set<String> closed = new HashSet<>();
    private final List<String> problems = new ArrayList<>();
    private String current = "";

    private MetricsLinter() {}

    /// Returns one line per violation.
    public static List<String> problems(String body) {
        MetricsLinter read = new MetricsLinter();
        if (!body.endsWith("\n")) {
            read.problems.add("does not end with a line feed");
        }
        body.lines().filter(line -> !line.isBlank()).forEach(read::line);
        read.types.forEach(read::family);
        return List.copyOf(read.problems);
    }

    private void line(String line) {
        if (!line.startsWith("#")) {
            sample(line);
            return;
        }
        Matcher comment = COMMENT.matcher(line);
        if (!comment.matches()) {
            problems.add("invalid HELP or TYPE line: " + line);
            return;
        }
        String name = comment.group(2);
        Map<String, String> kind = comment.group(1).equals("HELP") ? helps : types;
        if (kind.put(name, comment.group(3)) != null) {
            problems.add("duplicate " + comment.group(1) + " for " + name);
        }
        open(name);
    }

    private void sample(String line) {
        Matcher sample = SAMPLE.matcher(line);
        if (!sample.matches()) {
            problems.add("invalid sample: " + line);
            return;
        }
        String name = sample.group(1);
        String family = family(name);
        if (!types.containsKey(family)) {
            problems.add(name + " has no TYPE before it");
        }
        open(family);
        if (!series.add(name + sample.group(2))) {
            problems.add("duplicate series: " + line);
        }
    }

    /// All lines of a metric family must be contiguous.
    private void open(String family) {
        if (!family.equals(current)) {
            if (!current.isEmpty()) {
                closed.add(current);
            }
            if (closed.contains(family)) {
                problems.add("lines of " + family + " are not contiguous");
            }
            current = family;
        }
    }

    /// Strips the suffix of a histogram or summary series.
    private String family(String name) {
        return HISTOGRAM_SUFFIXES.stream()
                .filter(name::endsWith)
                .map(part -> name.substring(0, name.length() - part.length()))
                .filter(types::containsKey)
                .findFirst()
                .orElse(name);
    }

    private void family(String name, String type) {
        if (helps.getOrDefault(name, "").isBlank()) {
            problems.add(name + " has no help text");
        }
        if (type.equals("counter") && !name.endsWith("_total")) {
            problems.add(name + " is a counter and does not end with _total");
        }
        if (!type.equals("counter") && name.endsWith("_total")) {
            problems.add(name + " ends with _total but is not a counter");
        }
        if (HISTOGRAM_SUFFIXES.stream().anyMatch(name::endsWith)) {
            problems.add(name + " ends with a histogram suffix");
        }
        if (!name.equals(name.toLowerCase(Locale.ROOT))) {
            problems.add(name + " is in camelCase");
        }
        if (ABBREVIATED.matcher(name).matches()) {
            problems.add(name + " has no base unit");
        }
    }
}
