package io.pgbaton.fleet.demo;

import io.pgbaton.fleet.FleetException;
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

    private static final Duration REPLAY_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_REPORTED = 10;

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
    DemoReport.Rows after(List<Long> killTimes) {
        NodePlan primary = fleet.servers().requirePrimary(cluster);
        List<AcknowledgedRow> lost = on(primary);
        Map<String, Long> missingOn = new LinkedHashMap<>();
        for (NodePlan node : cluster.nodes()) {
            // Give a standby time to replay the WAL that it has received.
            Deadline.in(REPLAY_TIMEOUT).await(() -> on(node).size() == lost.size());
            missingOn.put(node.name(), (long) on(node).size());
        }
        long withHost = lost.stream()
                .filter(row -> nextKillIndex(row, killTimes) == killTimes.size() - 1)
                .count();
        long receivable = lost.stream()
                .filter(row -> killTimes.getLast() - row.atNanos() > TIME_TO_RECEIVE.toNanos())
                .filter(row -> nextKillIndex(row, killTimes) == killTimes.size() - 1)
                .count();
        return new DemoReport.Rows(
                acknowledged.size(),
                lost.size() - withHost,
                new DemoReport.WithHost(withHost, receivable),
                missingOn,
                lost.stream()
                        .limit(MAX_REPORTED)
                        .map(row -> toLostRow(row, killTimes))
                        .toList());
    }

    private List<AcknowledgedRow> on(NodePlan node) {
        return SurvivingRows.on(node, fleet.servers()).lost(acknowledged);
    }

    private static DemoReport.LostRow toLostRow(AcknowledgedRow row, List<Long> killTimes) {
        int kill = nextKillIndex(row, killTimes);
        long before = kill < killTimes.size() ? (killTimes.get(kill) - row.atNanos()) / 1_000_000 : -1;
        return new DemoReport.LostRow(row.id(), row.node(), before);
    }

    /// Dates the kill of `node` from the client's log, because preparing and sending a signal can take seconds.
    static long lastAcknowledgedBy(String node, List<AcknowledgedRow> log) {
        return log.reversed().stream()
                .filter(row -> row.node().equals(node))
                .findFirst()
                .orElseThrow(() -> new FleetException("The client wrote no rows on " + node))
                .atNanos();
    }

    /// Returns the index of the kill that ended the primary which acknowledged `row`.
    static int nextKillIndex(AcknowledgedRow row, List<Long> killTimes) {
        int index = 0;
        while (index < killTimes.size() && row.atNanos() - killTimes.get(index) > 0) {
            index++;
        }
        return index;
    }
}
