package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks a cluster for one kind of problem. A check reads only the snapshot and uses `now.asOf()` as its clock.
public interface ClusterCheck {

    FindingKind kind();

    Stream<ClusterFinding> evaluate(ClusterSnapshot now);

    /// Whether there is enough current data to evaluate the check for `node`, or for the cluster if `node` is null.
    /// A finding on an unreachable node must not be resolved.
    default boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return node == null ? now.view().version() > 0 : now.isReporting(node);
    }
}
