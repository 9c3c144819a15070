package io.pgbaton.failover.run;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.failover.decide.state.FailoverEvent;
import io.pgbaton.failover.evidence.Barrier;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Shares one marker among all clusters of a partition that need to prove a silence (rule F2). A cluster
/// joins only a marker that has not been sent yet, because an earlier one could precede a heartbeat that
/// renewed the lease.
final class PartitionBarrier {

    private static final Duration MIN_INTERVAL = Duration.ofMillis(50);

    private final int partition;
    private final MarkerSender sender;
    private final Set<ClusterRun> waiting = new LinkedHashSet<>();
    private @Nullable Marker unsent;
    private @Nullable MonotonicTime lastSent;

    PartitionBarrier(int partition, MarkerSender sender) {
        this.partition = partition;
        this.sender = sender;
    }

    void join(ClusterRun cluster, NodeId silent, MonotonicTime now) {
        if (unsent == null) {
            unsent = sender.next(cluster.cluster());
        }
        cluster.barrierSent(silent, unsent, now);
        waiting.add(cluster);
    }

    void flush(MonotonicTime now) {
        if (unsent != null && (lastSent == null || now.since(lastSent).compareTo(MIN_INTERVAL) >= 0)) {
            sender.send(partition, unsent);
            unsent = null;
            lastSent = now;
        }
    }

    void read(Marker marker, MonotonicTime now) {
        for (ClusterRun cluster : waiting) {
            if (cluster.state().evidence().barrier().awaits(marker)) {
                cluster.read(new FailoverEvent.ReportRead(marker), now);
            }
        }
        waiting.removeIf(cluster -> !(cluster.state().evidence().barrier() instanceof Barrier.Sent));
    }
}
