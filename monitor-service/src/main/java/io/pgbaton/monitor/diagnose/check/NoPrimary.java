package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.StatusText;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a cluster that has no registered primary, or whose primary does not accept writes.
public final class NoPrimary implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "no_primary",
                    Severity.CRITICAL,
                    "no node accepts writes",
                    "Failover starts automatically unless it is paused. Run `pgbaton cluster explain` to see why it has not"
                            + " started. For a new cluster, run `pgbaton primary register`. See `docs/troubleshooting/no-failover.md`.")
            .withHealth(Health.DOWN)
            .withMinDuration(Duration.ofSeconds(15));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now
                .view()
                .primary()
                .map(primary -> describe(now, primary))
                .orElseGet(() -> withoutRegisteredPrimary(now))
                .map(KIND::found)
                .stream();
    }

    private static Optional<String> withoutRegisteredPrimary(ClusterSnapshot now) {
        if (now.isStandbyCluster()) {
            return Optional.of("No node of the standby cluster is running.")
                    .filter(_ -> now.nodes().stream()
                            .noneMatch(node ->
                                    now.isReporting(node) && now.node(node).serves(Role.STANDBY)));
        }
        if (now.view().wasRemoved()) {
            return Optional.empty(); // NotRegistered reports the agents that are still running.
        }
        if (!now.isViewMissing()) {
            return Optional.of("No primary is registered.");
        }
        return now.writers().isEmpty() ? Optional.of("No node reports that it accepts writes.") : Optional.empty();
    }

    private static Optional<String> describe(ClusterSnapshot now, NodeId primary) {
        if (now.isReporting(primary)) {
            return now.node(primary).serves(Role.PRIMARY)
                    ? Optional.empty()
                    : Optional.of("The primary %s does not accept writes: its status is \"%s\"."
                            .formatted(
                                    now.name(primary),
                                    StatusText.of(now, primary).substring(2)));
        }
        // Missing heartbeats alone do not prove that the server is down (rule F3).
        return now.hasStreamingStandby(primary)
                ? Optional.empty()
                : Optional.of("The primary %s is not sending heartbeats.".formatted(now.name(primary)));
    }
}
