package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A check of each server's vitals, such as disk space and slots. These checks find future risks and do not affect
/// the cluster's health.
public interface VitalsCheck extends ClusterCheck {

    Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals);

    @Override
    default Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.servers().stream()
                .flatMap(node -> now.vitals(node).stream().flatMap(vitals -> examine(now, node, vitals)));
    }

    @Override
    default boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return node != null && now.vitals(node).isPresent();
    }
}
