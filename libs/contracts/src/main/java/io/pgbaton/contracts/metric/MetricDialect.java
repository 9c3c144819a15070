package io.pgbaton.contracts.metric;

import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Another tool whose metric names existing dashboards and alert rules may use.
public enum MetricDialect {
    PATRONI,
    POSTGRES_EXPORTER;

    /// Returns the name used in settings.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Throws `IllegalArgumentException`, listing the valid names, if a name is unknown.
    public static Set<MetricDialect> parse(Collection<String> words) {
        Set<MetricDialect> known = EnumSet.noneOf(MetricDialect.class);
        for (String word : words) {
            known.add(Arrays.stream(values())
                    .filter(dialect -> dialect.word().equals(word.strip()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("\"" + word.strip() + "\" is not one of "
                            + Arrays.stream(values()).map(MetricDialect::word).collect(Collectors.joining(", ")))));
        }
        return known;
    }
}
