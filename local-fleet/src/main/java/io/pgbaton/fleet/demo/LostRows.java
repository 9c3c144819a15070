package io.pgbaton.fleet.demo;

import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Compares the acknowledged rows with the rows that each node has at the end.
final class LostRows {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int SHOWN = 10;

    /// The time within which a streaming standby on the same machine receives an acknowledged row.
    private static final Duration TIME_TO_RECEIVE = Duration.ofMillis(250);

    private final Fleet fleet;
    private final ClusterPlan cluster;
    private final List<AcknowledgedRow> acknowledged;

    LostRows(Fleet fleet, ClusterPlan cluster, List<AcknowledgedRow> acknowledged) {
        this.fleet = fleet;
        this.cluster = cluster;
        this.acknowledged = acknowledged;
    }

    /// Counts the lost rows. `killTimes` are ascending monotonic times, and the last kill is the host loss.
    DemoReport.Rows after(List<Long> blows) {
        NodePlan primary = fleet.servers().requirePrimary(cluster);
        List<AcknowledgedRow> lost = on(primary);
        Map<String, Long> missingOn = new LinkedHashMap<>();
        for (NodePlan node : cluster.nodes()) {
            // Give a standby time to replay the WAL that it has received.
            Deadline.in(PATIENCE).await(() -> on(node).size() == lost.size());
            missingOn.put(node.name(), (long) on(node).size());
        }
        long withHost = lost.stream()
                .filter(row -> blowAfter(row, blows) == blows.size() - 1)
                .count();
        long inTime = lost.stream()
                .filter(row -> blows.getLast() - row.atNanos() > TIME_TO_RECEIVE.toNanos())
                .filter(row -> blowAfter(row, blows) == blows.size() - 1)
                .count();
        return new DemoReport.Rows(
                acknowledged.size(),
                lost.size() - withHost,
                new DemoReport.WithHost(withHost, inTime),
                missingOn,
                lost.stream().limit(SHOWN).map(row -> shown(row, blows)).toList());
    }

    private List<AcknowledgedRow> on(NodePlan node) {
        return SurvivingRows.on(node, fleet.servers()).lost(acknowledged);
    }

    private static DemoReport.LostRow shown(AcknowledgedRow row, List<Long> blows) {
        int blow = blowAfter(row, blows);
        long before = blow < blows.size() ? (blows.get(blow) - row.atNanos()) / 1_000_000 : -1;
        return new DemoReport.LostRow(row.id(), row.node(), before);
    }

    /// Returns the index of the first kill after `row` was acknowledged. Allows a margin, because the server may
    /// acknowledge a row just after the kill starts.
    private static int blowAfter(AcknowledgedRow row, List<Long> blows) {
        long margin = Duration.ofMillis(500).toNanos();
        int index = 0;
        while (index < blows.size() && row.atNanos() - blows.get(index) > margin) {
            index++;
        }
        return index;
    }
}
