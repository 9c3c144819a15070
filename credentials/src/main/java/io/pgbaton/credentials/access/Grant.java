package io.pgbaton.credentials.access;

import io.pgbaton.contracts.id.ClusterId;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What one person may do, and with which clusters: `clusters` are names in which `*` stands for anything, with
/// commas between them, such as `orders-*,billing`. In place of a name there may be labels that a cluster has to
/// have, such as `team=payments&tier=1`.
public record Grant(AccessRole role, String clusters) {

    /// Without `/`: it stands in the address of a certificate.
    private static final String LABEL = "[a-z][a-z0-9_]*=[A-Za-z0-9][A-Za-z0-9._@+-]*";
    private static final String ONE = "([a-z0-9_*-]+|" + LABEL + "(&" + LABEL + ")*)";
    private static final Pattern ALLOWED = Pattern.compile(ONE + "(," + ONE + ")*");

    public Grant {
        if (!ALLOWED.matcher(clusters).matches()) {
            throw new IllegalArgumentException("\"" + clusters
                    + "\" names no clusters: write such as orders, orders-*, team=payments or orders-*,billing");
        }
    }

    /// Of everything.
    public static Grant everywhere(AccessRole role) {
        return new Grant(role, "*");
    }

    /// `labels` are those of the cluster that rights go by.
    public boolean allows(AccessRole needed, ClusterId cluster, Map<String, String> labels) {
        return role.includes(needed) && (covers(cluster) || coversBy(labels));
    }

    /// By its name alone.
    public boolean covers(ClusterId cluster) {
        return patterns().stream().anyMatch(pattern -> !isByLabel(pattern) && matches(pattern, cluster.name()));
    }

    private boolean coversBy(Map<String, String> labels) {
        return patterns().stream()
                .filter(Grant::isByLabel)
                .anyMatch(all -> Stream.of(all.split("&"))
                        .map(label -> label.split("=", 2))
                        .allMatch(label -> label[1].equals(labels.get(label[0]))));
    }

    private static boolean isByLabel(String pattern) {
        return pattern.contains("=");
    }

    /// Whether it is about all clusters, also those that are not there yet; only such a one covers the fleet itself.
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
