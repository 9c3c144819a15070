package io.pgbaton.monitor.diagnose.finding;

import io.pgbaton.contracts.id.NodeId;
import org.jspecify.annotations.Nullable;

/// The result of a check.
///
/// @param node the affected node; null for the cluster as a whole
/// @param thing distinguishes findings of one kind on one node, such as two slots; otherwise empty
/// @param figure the measured value; null if the check has no threshold
public record ClusterFinding(
        FindingKind kind,
        @Nullable NodeId node,
        String thing,
        String sentence,
        @Nullable Figure figure) {

    /// A measured value and its threshold, both in the quantity's base unit. If `exceeded` is false, the value is
    /// still close enough to the threshold to keep an open finding from resolving.
    public record Figure(double value, double limit, boolean isOver) {}

    public ClusterFinding about(String which) {
        return new ClusterFinding(kind, node, which, sentence, figure);
    }

    public boolean isFound() {
        return figure == null || figure.isOver();
    }
}
