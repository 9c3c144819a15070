package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a standby whose agent reports that its server is not running. [NoPrimary] covers the primary.
public final class ServerDown implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "standby_down",
                    Severity.WARNING,
                    "a standby's server is not running",
                    "The agent restarts the server automatically. If it does not, check `pgbaton node status` and the"
                            + " server log for the reason. See `docs/troubleshooting/standby-not-rejoining.md`.")
            .withHealth(Health.DEGRADED)
            .withMinDuration(Duration.ofMinutes(1));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        if (now.view().wasRemoved()) {
            return Stream.empty();
        }
        return now.nodes().stream()
                .filter(node -> now.role(node) == Role.STANDBY && now.isReporting(node) && !now.isForeign(node))
                .flatMap(node -> now.node(node).state().flatMap(ServerDown::description).stream()
                        .map(description -> KIND.found(node, message(now, node, description))));
    }

    private static String message(ClusterSnapshot now, NodeId node, String description) {
        return "The standby %s %s.".formatted(now.name(node), description);
    }

    private static Optional<String> description(ServerState state) {
        return switch (state) {
            case RUNNING -> Optional.empty();
            case NO_DATA -> Optional.of("has no data directory yet");
            case STOPPED -> Optional.of("is stopped");
            case CRASHED -> Optional.of("has crashed");
            case STARTING -> Optional.of("is starting");
            case STOPPING -> Optional.of("is stopping");
            case HUNG -> Optional.of("is not responding to its agent");
            case REBUILDING -> Optional.of("is being rewound or cloned");
        };
    }
}
