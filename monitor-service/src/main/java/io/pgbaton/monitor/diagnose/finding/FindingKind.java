package io.pgbaton.monitor.diagnose.finding;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterNow;
import io.pgbaton.monitor.limit.Quantity;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The definition of a finding: its name, severity, description and advice.
///
/// @param health the best health that a cluster with this finding can have; `OK` for a future risk
/// @param patience how long the condition must persist before the finding opens
public record FindingKind(
        String name,
        Severity severity,
        Health health,
        String meaning,
        String advice,
        Duration patience,
        Optional<Limit> limit) {

    private static final Duration SHORT = Duration.ofSeconds(30);
    /// The fraction of the threshold to which a value must recover before its finding resolves.
    private static final double BACK = 0.8;

    /// A threshold. The finding applies above it if `isUpperBound` is true, and below it otherwise.
    public record Limit(Quantity quantity, double standard, boolean high) {

        private boolean isOver(double figure, double limit) {
            return high ? figure > limit : figure < limit;
        }

        private boolean isNear(double figure, double limit) {
            return isOver(figure, high ? limit * BACK : limit / BACK);
        }
    }

    public static FindingKind of(String name, Severity severity, String meaning, String advice) {
        return new FindingKind(name, severity, Health.OK, meaning, advice, SHORT, Optional.empty());
    }

    public FindingKind leaving(Health atBest) {
        return new FindingKind(name, severity, atBest, meaning, advice, patience, limit);
    }

    public FindingKind lasting(Duration longer) {
        return new FindingKind(name, severity, health, meaning, advice, longer, limit);
    }

    public FindingKind above(Quantity quantity, double standard) {
        return limited(new Limit(quantity, standard, true));
    }

    public FindingKind below(Quantity quantity, double standard) {
        return limited(new Limit(quantity, standard, false));
    }

    private FindingKind limited(Limit next) {
        return new FindingKind(name, severity, health, meaning, advice, patience, Optional.of(next));
    }

    /// Creates a finding about the cluster as a whole.
    public ClusterFinding found(String sentence) {
        return new ClusterFinding(this, null, "", sentence, null);
    }

    public ClusterFinding found(NodeId node, String sentence) {
        return new ClusterFinding(this, node, "", sentence, null);
    }

    /// Compares an integer value with the threshold.
    public Stream<ClusterFinding> measured(
            ClusterNow now, @Nullable NodeId node, long figure, Supplier<String> sentence) {
        return measured(now, node, (double) figure, sentence);
    }

    /// Compares a value with the threshold configured for `node`, or for the cluster if `node` is null. Returns
    /// empty unless the value exceeds the threshold or is close to it.
    public Stream<ClusterFinding> measured(
            ClusterNow now, @Nullable NodeId node, double figure, Supplier<String> sentence) {
        Limit own = limit.orElseThrow();
        double inForce = now.limit(name, node, own.standard());
        if (!own.isNear(figure, inForce)) {
            return Stream.empty();
        }
        ClusterFinding.Figure measured = new ClusterFinding.Figure(figure, inForce, own.isOver(figure, inForce));
        return Stream.of(new ClusterFinding(this, node, "", sentence.get(), measured));
    }

    /// Whether the finding is enabled for this node or cluster.
    public boolean isWanted(ClusterNow now, @Nullable NodeId node) {
        return !Double.isNaN(now.limit(name, node, 0));
    }
}
