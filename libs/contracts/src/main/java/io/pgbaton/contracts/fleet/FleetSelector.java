package io.pgbaton.contracts.fleet;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects the registered clusters that match all given criteria.
///
/// @param name comma-separated cluster names, in which `*` matches any text
/// @param place where the cluster must have a server
public record FleetSelector(
        @Nullable String name,
        Map<String, String> labels,
        @Nullable Place place) {

    private static final int MAX_LENGTH = 2_000;

    public FleetSelector {
        labels = labels == null ? Map.of() : Map.copyOf(labels);
        if (name == null && labels.isEmpty() && place == null) {
            throw new IllegalArgumentException("the selector is empty: specify a name, a label, a location or a host");
        }
        if (name != null
                && (name.length() > MAX_LENGTH
                        || !Stream.of(name.split(",", -1)).allMatch(pattern -> pattern.matches("[a-z0-9_*-]+")))) {
            throw new IllegalArgumentException(
                    "invalid cluster pattern: use a form such as orders, orders-* or orders,billing, of at most "
                            + MAX_LENGTH + " characters");
        }
    }

    /// Returns the patterns of `name`, or a single `*`.
    public List<String> patterns() {
        return List.of((name == null ? "*" : name).split(",", -1));
    }

    public boolean matches(ClusterView view) {
        return view.primary().isPresent()
                && patterns().stream()
                        .anyMatch(pattern -> matches(pattern, view.cluster().name()))
                && view.labels().entrySet().containsAll(labels.entrySet())
                && (place == null || hasServerAt(view, place));
    }

    /// Matches from left to right, because a regular expression with many wildcards could take exponential time.
    private static boolean matches(String pattern, String cluster) {
        String text = "^" + cluster + "$";
        int from = 0;
        for (String piece : ("^" + pattern + "$").split("\\*", -1)) {
            int found = text.indexOf(piece, from);
            if (found < 0) {
                return false;
            }
            from = found + piece.length();
        }
        return true;
    }

    public static boolean hasServerAt(ClusterView view, Place place) {
        return view.members().stream()
                .map(ClusterView.Member::profile)
                .anyMatch(node -> node.kind() == NodeProfile.Kind.SERVER && place.contains(node));
    }
}
