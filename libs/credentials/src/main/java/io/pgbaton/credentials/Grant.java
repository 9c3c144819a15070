package io.pgbaton.credentials;

import io.pgbaton.contracts.id.ClusterId;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A user's role on a set of clusters. `clusters` is a comma-separated list of name patterns with `*` as a
/// wildcard, such as `orders-*,billing`, or of label selectors, such as `team=payments&tier=1`.
public record Grant(AccessRole role, String clusters) {

    /// Excludes `/`, because the grant is part of a certificate's URI.
    private static final String LABEL = "[a-z][a-z0-9_]*=[A-Za-z0-9][A-Za-z0-9._@+-]*";
    private static final String SELECTOR = "([a-z0-9_*-]+|" + LABEL + "(&" + LABEL + ")*)";
    private static final Pattern ALLOWED = Pattern.compile(SELECTOR + "(," + SELECTOR + ")*");

    public Grant {
        if (!ALLOWED.matcher(clusters).matches()) {
            throw new IllegalArgumentException("invalid cluster selector \"" + clusters
                    + "\": use a form such as orders, orders-*, team=payments or orders-*,billing");
        }
    }

    /// Returns a grant for all clusters.
    public static Grant everywhere(AccessRole role) {
        return new Grant(role, "*");
    }

    /// `labels` are the cluster labels that are used for authorization.
    public boolean allows(AccessRole needed, ClusterId cluster, Map<String, String> labels) {
        return role.includes(needed) && (covers(cluster) || coversLabels(labels));
    }

    /// Whether a name pattern matches the cluster. Label selectors are ignored.
    public boolean covers(ClusterId cluster) {
        return patterns().stream().anyMatch(pattern -> !isByLabel(pattern) && matches(pattern, cluster.name()));
    }

    private boolean coversLabels(Map<String, String> labels) {
        return patterns().stream()
                .filter(Grant::isByLabel)
                .anyMatch(all -> Stream.of(all.split("&"))
                        .map(label -> label.split("=", 2))
                        .allMatch(label -> label[1].equals(labels.get(label[0]))));
    }

    private static boolean isByLabel(String pattern) {
        return pattern.contains("=");
    }

    /// Whether the grant covers all current and future clusters. Only such a grant allows fleet-wide actions.
    public boolean isEverywhere() {
        return patterns().contains("*");
    }

    private List<String> patterns() {
        return Stream.of(clusters.split(",")).toList();
    }

    private static boolean matches(String pattern, String name) {
        return Pattern.matches(pattern.replace("*", ".*"), name);
    }
}
