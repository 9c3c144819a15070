package io.pgbaton.monitor.diagnose;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import org.jspecify.annotations.Nullable;

/// Identifies a finding within a cluster, independently of its message and measured value.
public record FindingKey(String finding, @Nullable NodeId node, String thing) {

    public static FindingKey of(ClusterFinding found) {
        return new FindingKey(found.kind().name(), found.node(), found.thing());
    }
}
