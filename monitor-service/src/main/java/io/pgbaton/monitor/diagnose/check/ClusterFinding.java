package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.id.NodeId;
import org.jspecify.annotations.Nullable;

/// The result of a check.
///
/// @param node the affected node; null for the cluster as a whole
/// @param thing distinguishes findings of one kind on one node, such as two slots; otherwise empty
/// @param measurement the measured value; null if the check has no threshold
public record ClusterFinding(
        FindingKind kind,
        @Nullable NodeId node,
        String thing,
        String sentence,
        @Nullable Measurement measurement) {

    /// A measured value and its threshold, both in the quantity's base unit. If `exceeded` is false, the value is
    /// still close enough to the threshold to keep an open finding from resolving.
    public record Measurement(double value, double limit, boolean exceeded) {}

    public ClusterFinding about(String subject) {
        return new ClusterFinding(kind, node, subject, sentence, measurement);
    }

    public boolean isFound() {
        return measurement == null || measurement.exceeded();
    }
}
