package io.pgbaton.monitor.api;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.live.VisibleFleet;
import java.util.List;
import java.util.stream.Collectors;

/// Looks up a cluster, and responds with 404 and a list of known clusters if it does not exist.
public final class ClusterLookup {

    private static final int NAMES_SHOWN = 10;

    private ClusterLookup() {}

    public static ClusterStatus status(VisibleFleet fleet, ClusterId cluster) {
        return StatusReport.of(snapshot(fleet, cluster));
    }

    public static ClusterSnapshot snapshot(VisibleFleet fleet, ClusterId cluster) {
        return fleet.now(cluster).orElseThrow(() -> ApiErrors.notFound(unknown(fleet, cluster)));
    }

    public static void require(VisibleFleet fleet, ClusterId cluster) {
        ClusterSnapshot _ = snapshot(fleet, cluster);
    }

    public static void requireIncludingRemoved(VisibleFleet fleet, ClusterId cluster) {
        ClusterSnapshot _ = includingRemoved(fleet, cluster);
    }

    /// Also finds a removed cluster, whose events and history are kept.
    public static ClusterSnapshot includingRemoved(VisibleFleet fleet, ClusterId cluster) {
        return fleet.includingRemoved(cluster).orElseThrow(() -> ApiErrors.notFound(unknown(fleet, cluster)));
    }

    private static String unknown(VisibleFleet fleet, ClusterId cluster) {
        if (fleet.includingRemoved(cluster).isPresent()) {
            return "unknown cluster \"%s\"; it was removed from the fleet".formatted(cluster);
        }
        List<ClusterId> names = fleet.names();
        String known = names.stream().limit(NAMES_SHOWN).map(ClusterId::name).collect(Collectors.joining(", "));
        String more = names.size() > NAMES_SHOWN ? " and %d more".formatted(names.size() - NAMES_SHOWN) : "";
        return "unknown cluster \"%s\"; %s"
                .formatted(cluster, names.isEmpty() ? "no cluster has reported yet" : "known: " + known + more);
    }
}
