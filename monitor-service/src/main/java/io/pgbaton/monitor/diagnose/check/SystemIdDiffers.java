package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.stream.Stream;

/// Finds a node whose system identifier differs from the cluster's, because of a wrong `cluster` setting or another
/// cluster's data directory. Such a server is not a second primary and must not be stopped.
public final class SystemIdDiffers implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "system_id_differs",
                    Severity.ERROR,
                    "a node's server belongs to a different database cluster",
                    "After `pg_upgrade`, run `pgbaton primary register --force` for the upgraded node. Otherwise correct"
                            + " `cluster` or `data_directory` in its `agent.conf`, or empty the data directory and run"
                            + " `pgbaton standby clone`. See `docs/troubleshooting/standby-not-rejoining.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.nodes().stream()
                .filter(node -> now.isReporting(node) && now.isForeign(node))
                .map(node -> KIND.found(node, message(now, node)));
    }

    private static String message(ClusterSnapshot now, NodeId node) {
        SystemId expected = now.view().reign().systemId();
        String actual = now.node(node).systemId().map(SystemId::toString).orElse("unknown");
        return ("%s belongs to a different cluster: its system identifier is %s, but that of %s is %s. If it was upgraded"
                        + " with pg_upgrade, run pgbaton primary register --force --node-id %s. Otherwise correct cluster or"
                        + " data_directory in its agent.conf. To discard its data and make it a standby of this cluster, empty its"
                        + " data directory and run pgbaton standby clone --node-id %s.")
                .formatted(now.name(node), actual, now.state().cluster(), expected, node, node);
    }
}
