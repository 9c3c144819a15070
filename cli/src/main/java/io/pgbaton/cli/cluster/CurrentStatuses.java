package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The monitor's status of some clusters, for a command that also works without the monitor.
///
/// @param problem why the statuses are missing
record CurrentStatuses(Map<ClusterId, ClusterStatus> statuses, Optional<String> problem) {

    /// Reads all clusters if `cluster` is empty.
    static CurrentStatuses read(Session session, Optional<ClusterId> cluster) {
        try {
            MonitorClient monitor = session.monitor();
            return new CurrentStatuses(
                    cluster.map(monitor::only).orElseGet(monitor::fleet).all().stream()
                            .collect(Collectors.toMap(
                                    ClusterStatus::cluster, status -> status, (first, _) -> first, LinkedHashMap::new)),
                    Optional.empty());
        } catch (CommandFailed e) {
            return new CurrentStatuses(Map.of(), Optional.of(e.line()));
        }
    }

    Optional<ClusterStatus> of(ClusterId cluster) {
        return Optional.ofNullable(statuses.get(cluster));
    }

    boolean isUnregistered(ClusterId cluster) {
        return of(cluster).filter(status -> status.primary() == null).isPresent();
    }

    void printObstacles(Session session) {
        if (!session.isTerse()) {
            problem.ifPresent(why -> session.print("NOTE: the current obstacle is unknown: " + why));
            statuses.values().forEach(status -> ClusterIssues.obstacle(status).ifPresent(session::print));
        }
    }
}
