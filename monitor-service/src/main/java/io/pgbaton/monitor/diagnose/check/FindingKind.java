package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The definition of a finding: its name, severity, description and advice.
///
/// @param health the best health that a cluster with this finding can have; `OK` for a future risk
/// @param minDuration how long the condition must persist before the finding opens
public record FindingKind(
        String name,
        Severity severity,
        Health health,
        String meaning,
        String advice,
        Duration minDuration,
        Optional<Threshold> limit) {

    private static final Duration DEFAULT_MIN_DURATION = Duration.ofSeconds(30);
    /// The fraction of the threshold to which a value must recover before its finding resolves.
    private static final double HYSTERESIS = 0.8;

    /// A threshold. The finding applies above it if `isUpperBound` is true, and below it otherwise.
    public record Threshold(Quantity quantity, double defaultValue, boolean isUpperBound) {

        private boolean isExceeded(double value, double limit) {
            return isUpperBound ? value > limit : value < limit;
        }

        private boolean isNear(double value, double limit) {
            return isExceeded(value, isUpperBound ? limit * HYSTERESIS : limit / HYSTERESIS);
        }
    }

    public static FindingKind of(String name, Severity severity, String meaning, String advice) {
        return new FindingKind(name, severity, Health.OK, meaning, advice, DEFAULT_MIN_DURATION, Optional.empty());
    }

    public FindingKind withHealth(Health bestHealth) {
        return new FindingKind(name, severity, bestHealth, meaning, advice, minDuration, limit);
    }

    public FindingKind withMinDuration(Duration duration) {
        return new FindingKind(name, severity, health, meaning, advice, duration, limit);
    }

    public FindingKind above(Quantity quantity, double defaultValue) {
        return withThreshold(new Threshold(quantity, defaultValue, true));
    }

    public FindingKind below(Quantity quantity, double defaultValue) {
        return withThreshold(new Threshold(quantity, defaultValue, false));
    }

    private FindingKind withThreshold(Threshold next) {
        return new FindingKind(name, severity, health, meaning, advice, minDuration, Optional.of(next));
    }

    /// Creates a finding about the cluster as a whole.
    public ClusterFinding found(String message) {
        return new ClusterFinding(this, null, "", message, null);
    }

    public ClusterFinding found(NodeId node, String message) {
        return new ClusterFinding(this, node, "", message, null);
    }

    /// Compares an integer value with the threshold.
    public Stream<ClusterFinding> measured(
            ClusterSnapshot now, @Nullable NodeId node, long value, Supplier<String> message) {
        return measured(now, node, (double) value, message);
    }

    /// Compares a value with the threshold configured for `node`, or for the cluster if `node` is null. Returns
    /// empty unless the value exceeds the threshold or is close to it.
    public Stream<ClusterFinding> measured(
            ClusterSnapshot now, @Nullable NodeId node, double value, Supplier<String> message) {
        Threshold own = limit.orElseThrow();
        double effective = now.limit(name, node, own.defaultValue());
        if (!own.isNear(value, effective)) {
            return Stream.empty();
        }
        ClusterFinding.Measurement measured =
                new ClusterFinding.Measurement(value, effective, own.isExceeded(value, effective));
        return Stream.of(new ClusterFinding(this, node, "", message.get(), measured));
    }

    /// Whether the finding is enabled for this node or cluster.
    public boolean isEnabled(ClusterSnapshot now, @Nullable NodeId node) {
        return !Double.isNaN(now.limit(name, node, 0));
    }
}
