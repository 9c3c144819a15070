package io.pgbaton.fleet.bench;

import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.client.WriteGap;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Injects five consecutive faults into a newly started fleet, while a client writes every 10 ms.
final class ColdFaultSeries {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int ROWS_PER_SECOND = 100;
    private static final int FAULTS = 5;
    private static final int ROWS_BETWEEN = 100;

    private final HostFleet hosts;
    private final ClusterPlan cluster;
    private final FailoverApi failover;

    ColdFaultSeries(HostFleet hosts) {
        this.hosts = hosts;
        this.cluster = hosts.fleet().plan().clusters().getFirst();
        this.failover = new FailoverApi(hosts.fleet().login());
    }

    /// Runs one round. `settle` is how long the fleet is healthy before the first fault. The fleet is unusable
    /// afterward.
    static ColdRound on(HostFleet hosts, ColdFault fault, Duration settle) {
        return new ColdFaultSeries(hosts).round(fault, settle);
    }

    private ColdRound round(ColdFault fault, Duration settle) {
        WriteClient client = client();
        ColdRound.FaultImpact first;
        ColdRound.FaultImpact fifth;
        try (client) {
            awaitReady(client, settle);
            first = measureFault(fault, client);
            for (int between = 2; between < FAULTS; between++) {
                measureFault(fault.intermediateFault(), client);
            }
            fifth = measureFault(fault, client);
        }
        long lost = lost(client.log());
        return new ColdRound(fault, first, fifth, new BarePromotion(fleet(), cluster).millis(), lost);
    }

    WriteClient client() {
        return WriteClient.start(
                cluster,
                fleet().servers(),
                ROWS_PER_SECOND,
                work -> hosts.client().namespace().thread("client", work));
    }

    void awaitReady(WriteClient client, Duration settle) {
        awaitRows(client);
        awaitHealthy();
        Deadline.in(settle).await(() -> false);
    }

    private Fleet fleet() {
        return hosts.fleet();
    }

    private ColdRound.FaultImpact measureFault(ColdFault fault, WriteClient client) {
        NodePlan primary = primary();
        int explanationCount = failover.explanations(cluster.name()).size();
        long begin = System.nanoTime();
        inject(fault, primary);
        // Do not query the servers, because that would take CPU time from the failover.
        await("writes on a server other than " + primary.name(), () -> writesElsewhere(primary, client));
        awaitRows(client);
        long gap = gapSince(begin, client);
        if (fault == ColdFault.HOST_LOST) {
            hosts.network().powerOn(hosts.host(primary));
            fleet().host(primary).start();
        }
        awaitHealthy();
        awaitRows(client);
        return new ColdRound.FaultImpact(gap, phases(explanationCount));
    }

    void inject(ColdFault fault, NodePlan primary) {
        switch (fault) {
            case POSTMASTER_KILLED -> fleet().host(primary).kill(FaultTarget.POSTMASTER);
            case HOST_LOST -> hosts.network().powerOff(hosts.host(primary));
            case SWITCHOVER -> failover.switchOver(cluster.name(), TIMEOUT);
            case AGENT_KILLED -> fleet().host(primary).kill(FaultTarget.AGENT);
        }
    }

    static long gapSince(long begin, WriteClient client) {
        return WriteGap.longest(client.log(), begin, System.nanoTime())
                .map(WriteGap::millis)
                .orElseThrow(() -> new FleetException("The client wrote no rows"));
    }

    /// Returns the phase timings of the latest decision, or none if there are still only `before` explanations.
    private Map<String, Long> phases(int before) {
        List<Explanation> all = failover.explanations(cluster.name());
        return all.size() > before ? all.getFirst().phases() : Map.of();
    }

    NodePlan primary() {
        return fleet().servers().requirePrimary(cluster);
    }

    static boolean writesElsewhere(NodePlan old, WriteClient client) {
        List<AcknowledgedRow> log = client.log();
        return !log.isEmpty() && !log.getLast().node().equals(old.name());
    }

    void awaitHealthy() {
        await("a primary with every standby streaming", () -> fleet().servers().isFullyStreaming(cluster));
        failover.rearm(cluster);
    }

    void awaitAgent(NodePlan node) {
        await("the agent of " + node.name(), () -> fleet().host(node).isAgentRunning());
    }

    static void awaitRows(WriteClient client) {
        int before = client.acknowledged();
        await("acknowledged rows", () -> client.acknowledged() > before + ROWS_BETWEEN);
    }

    private static void await(String what, BooleanSupplier condition) {
        if (!Deadline.in(TIMEOUT).await(condition)) {
            throw new FleetException("Timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what);
        }
    }

    long lost(List<AcknowledgedRow> log) {
        return SurvivingRows.on(primary(), fleet().servers()).lost(log).size();
    }
}
