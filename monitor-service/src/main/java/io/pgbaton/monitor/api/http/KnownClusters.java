package io.pgbaton.monitor.api.http;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fleet.ClusterNow;
import io.pgbaton.monitor.live.VisibleFleet;
import java.util.List;
import java.util.stream.Collectors;

/// Looks up a cluster, and responds with 404 and a list of known clusters if it does not exist.
public final class KnownClusters {

    private static final int NAMES_SHOWN = 10;

    private KnownClusters() {}

    public static ClusterStatus status(VisibleFleet fleet, ClusterId cluster) {
        return StatusReport.of(now(fleet, cluster));
    }

    public static ClusterNow now(VisibleFleet fleet, ClusterId cluster) {
        return fleet.now(cluster).orElseThrow(() -> Refusal.unknown(unknown(fleet, cluster)));
    }

    public static void require(VisibleFleet fleet, ClusterId cluster) {
        ClusterNow _ = now(fleet, cluster);
    }

    private static String unknown(VisibleFleet fleet, ClusterId cluster) {
        List<ClusterId> names = fleet.names();
        String known = names.stream().limit(NAMES_SHOWN).map(ClusterId::name).collect(Collectors.joining(", "));
        String more = names.size() > NAMES_SHOWN ? " and %d more".formatted(names.size() - NAMES_SHOWN) : "";
        return "unknown cluster \"%s\"; %s"
                .formatted(cluster, names.isEmpty() ? "no cluster has reported yet" : "known: " + known + more);
    }
}
