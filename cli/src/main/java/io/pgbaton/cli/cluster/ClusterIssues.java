package io.pgbaton.cli.cluster;

import io.pgbaton.contracts.fleet.ClusterStatus;
import java.util.List;
import java.util.Optional;

/// Lists the problems of a cluster as sentences.
public final class ClusterIssues {

    private ClusterIssues() {}

    /// Returns the line for the cluster's current obstacle.
    static Optional<String> obstacle(ClusterStatus status) {
        return Optional.ofNullable(status.obstacle())
                .map(obstacle ->
                        "OBSTACLE: " + status.cluster() + ": " + obstacle.reason() + ": " + obstacle.describe());
    }

    /// Returns the monitor's issues. An unhealthy cluster always has at least one.
    public static List<String> of(ClusterStatus status) {
        if (!status.standing().issues().isEmpty()) {
            return status.standing().issues();
        }
        return switch (status.health()) {
            case OK -> List.of();
            case DEGRADED -> List.of("a node is down, detached or lagging");
            case FAILING_OVER -> List.of("an election or a switchover is in progress");
            case DOWN -> List.of("there is no writable primary");
            case HALTED -> List.of("the cluster is halted and requires operator action");
        };
    }
}
