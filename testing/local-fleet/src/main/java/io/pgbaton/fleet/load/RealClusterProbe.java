package io.pgbaton.fleet.load;

import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.client.WriteGap;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.ProcessUsage;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/// Measures the write outage and the agent start time of the fleet's real cluster.
public record RealClusterProbe(Fleet fleet, FailoverApi service) {

    private static final int ROUNDS = 5;
    private static final int WRITES_PER_SECOND = 100;

    public void measure(LoadReport report) {
        ClusterPlan cluster = fleet.plan().clusters().getFirst();
        report.add("write outage after a crash, median", median(() -> outageMillis(cluster)), "ms");
        measureAgentStart(report);
    }

    public void measureAgentStart(LoadReport report) {
        ClusterPlan cluster = fleet.plan().clusters().getFirst();
        DoubleSummaryStatistics cpu = new DoubleSummaryStatistics();
        report.add("agent start, median", median(() -> agentStartMillis(cluster, cpu)), "ms");
        report.add("agent start, mean CPU time", 1_000 * cpu.getAverage(), "ms");
    }

    private static double median(LongSupplier round) {
        return (double) LongStream.generate(round).limit(ROUNDS).sorted().toArray()[ROUNDS / 2];
    }

    private long outageMillis(ClusterPlan cluster) {
        service.rearm(cluster);
        NodePlan primary = fleet.servers().requirePrimary(cluster);
        try (WriteClient writer = WriteClient.start(cluster, fleet.servers(), WRITES_PER_SECOND)) {
            LoadWaits.await("the first writes", () -> writer.acknowledged() > WRITES_PER_SECOND);
            long crashed = System.nanoTime();
            fleet.host(primary).kill(FaultTarget.POSTMASTER);
            int written = writer.acknowledged();
            LoadWaits.await("writes on the new primary", () -> writer.acknowledged() > written + WRITES_PER_SECOND);
            long outage = WriteGap.longest(writer.log(), crashed, System.nanoTime())
                    .orElseThrow()
                    .millis();
            LoadWaits.await("the old primary to rejoin", () -> fleet.servers().isFullyStreaming(cluster));
            return outage;
        }
    }

    /// The time from killing a standby's agent until its successor has read the decision log.
    private long agentStartMillis(ClusterPlan cluster, DoubleSummaryStatistics cpuSeconds) {
        NodePlan primary = fleet.servers().requirePrimary(cluster);
        NodePlan standby = cluster.members().stream()
                .filter(node -> !node.equals(primary))
                .findFirst()
                .orElseThrow();
        long before = fleet.host(standby).agentStarts();
        fleet.host(standby).kill(FaultTarget.AGENT);
        Duration start =
                LoadWaits.await("the agent to start", () -> fleet.host(standby).agentStarts() > before);
        cpuSeconds.accept(
                ProcessUsage.of(fleet.host(standby).agent().orElseThrow()).cpuSeconds());
        // the guard delays the restart of an agent that ran for less than ten seconds
        LoadWaits.pause(Duration.ofSeconds(11).minus(start));
        return start.toMillis();
    }
}
