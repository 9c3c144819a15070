package io.pgbaton.failover.run;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// The end of a heartbeat partition as sampled before a Kafka stall, and the number of later heartbeats that a
/// takeover did not use as reports (rule O1).
///
/// It is unknown when those heartbeats were sent. But a heartbeat renews only a route that is still valid (rule L1),
/// so each can have extended a lease by at most one lease duration.
public final class StallSample {

    private final long offset;
    private final MonotonicTime sampledAt;
    private final Map<Sender, Integer> heartbeats = new HashMap<>();

    private record Sender(ClusterId cluster, NodeId node) {}

    /// Every heartbeat below `offset` was sent before `sampledAt`.
    public StallSample(long offset, MonotonicTime sampledAt) {
        this.offset = offset;
        this.sampledAt = sampledAt;
    }

    /// Call this for every heartbeat that is not passed on as a report.
    public void count(Heartbeat heartbeat, long heartbeatOffset) {
        if (heartbeatOffset >= offset) {
            heartbeats.merge(new Sender(heartbeat.cluster(), heartbeat.node()), 1, Integer::sum);
        }
    }

    MonotonicTime sampledAt() {
        return sampledAt;
    }

    /// The most that the counted heartbeats of this node can have added to its lease.
    Duration extension(ClusterId cluster, NodeId node, Duration lease) {
        return lease.multipliedBy(heartbeats.getOrDefault(new Sender(cluster, node), 0));
    }
}
