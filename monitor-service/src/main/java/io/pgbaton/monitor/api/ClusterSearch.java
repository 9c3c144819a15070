package io.pgbaton.monitor.api;

import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.monitor.live.ClusterSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The filter and sort order of a cluster listing. An empty criterion matches every cluster.
///
/// @param text a lower-case substring of the cluster name, the primary's name or a label
record ClusterSearch(
        String text, Map<String, String> labels, Optional<String> location, Set<Health> health, Order order) {

    /// Sort orders. Each puts the clusters that most need attention first.
    enum Order {
        NAME(_ -> 0),
        LAG(summary -> summary.lagUnknown() ? UNKNOWN_LAG_RANK : -summary.lagBytes()),
        SCORE(ClusterSummary::score);

        @SuppressWarnings("ImmutableEnumChecker") // the function is stateless
        private final ToLongFunction<ClusterSummary> rank;

        Order(ToLongFunction<ClusterSummary> rank) {
            this.rank = rank;
        }
    }

    /// The lowest rank that a cursor can hold.
    private static final long UNKNOWN_LAG_RANK = -999_999_999_999_999_999L;

    private static final Pattern CURSOR = Pattern.compile("(-?\\d{1,18})\\.([a-z0-9][a-z0-9_-]{0,62})");

    /// A cluster's position in the sort order. A cluster whose rank changes between two pages may be listed twice
    /// or skipped.
    record Cursor(long rank, String name) {

        private static final Comparator<Cursor> ORDER =
                Comparator.comparingLong(Cursor::rank).thenComparing(Cursor::name);

        /// Returns empty if the cursor is malformed.
        static Optional<Cursor> parse(String cursor) {
            Matcher parts = CURSOR.matcher(cursor);
            return parts.matches()
                    ? Optional.of(new Cursor(Long.parseLong(parts.group(1)), parts.group(2)))
                    : Optional.empty();
        }

        String cursor() {
            return rank + "." + name;
        }
    }

    Cursor cursorOf(ClusterSummary summary) {
        return new Cursor(order.rank.applyAsLong(summary), summary.cluster().name());
    }

    /// Returns up to `limit` matching clusters that follow `after`. `all` must be sorted by name.
    List<ClusterSummary> find(Stream<ClusterSummary> all, Optional<Cursor> after, int limit) {
        Stream<ClusterSummary> found = all.filter(
                        summary -> after.isEmpty() || Cursor.ORDER.compare(cursorOf(summary), after.get()) > 0)
                .filter(this::matches);
        // The sort is stable, so ties stay in name order.
        return (order == Order.NAME ? found : found.sorted(Comparator.comparingLong(order.rank)))
                .limit(limit)
                .toList();
    }

    private boolean matches(ClusterSummary summary) {
        return (health.isEmpty() || health.contains(summary.health()))
                && summary.labels().entrySet().containsAll(labels.entrySet())
                && location.map(summary.locations()::contains).orElse(true)
                && (text.isEmpty() || hasText(summary));
    }

    private boolean hasText(ClusterSummary summary) {
        return summary.cluster().name().contains(text)
                || summary.primary().toLowerCase(Locale.ROOT).contains(text)
                || summary.labels().entrySet().stream()
                        .anyMatch(label -> (label.getKey() + "=" + label.getValue())
                                .toLowerCase(Locale.ROOT)
                                .contains(text));
    }
}
