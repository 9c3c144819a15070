package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Repeatedly kills the primary's agent while its host is overloaded. The guard must restart the agent before the
/// lease expires.
final class BusyHostBench {

    private static final int KILLS = 20;
    private static final int BUSY_PROCESSES = 8;

    /// The lease (3 s) plus time for a failover to become visible.
    private static final Duration OBSERVATION_PERIOD = Duration.ofSeconds(10);

    /// `gapMillis` is the longest time without an acknowledged write.
    record Kill(boolean failedOver, long gapMillis) {}

    private final HostFleet hosts;
    private final ColdFaultSeries cold;
    private final ConsoleOutput console;

    BusyHostBench(HostFleet hosts, ConsoleOutput console) {
        this.hosts = hosts;
        this.cold = new ColdFaultSeries(hosts);
        this.console = console;
    }

    BusyHostRow row(Duration settle) {
        WriteClient client = cold.client();
        List<Kill> kills = new ArrayList<>();
        try (client) {
            cold.awaitReady(client, settle);
            CpuLoad load = CpuLoad.of(
                    BUSY_PROCESSES, hosts.host(cold.primary()).namespace().commandPrefix());
            try (load) {
                killAll(client, kills);
            }
            cold.awaitHealthy();
        }
        return BusyHostRow.of(ColdFault.AGENT_KILLED, KILLS, kills, cold.lost(client.log()));
    }

    /// Logs a failed iteration and stops there. The earlier iterations are kept.
    private void killAll(WriteClient client, List<Kill> kills) {
        try {
            NodePlan primary = cold.primary();
            while (kills.size() < KILLS) {
                cold.awaitAgent(primary);
                long begin = System.nanoTime();
                cold.inject(ColdFault.AGENT_KILLED, primary);
                NodePlan before = primary;
                Deadline.in(OBSERVATION_PERIOD).await(() -> ColdFaultSeries.writesElsewhere(before, client));
                cold.awaitHealthy();
                ColdFaultSeries.awaitRows(client);
                // A late failover is attributed to the next iteration.
                primary = cold.primary();
                kills.add(new Kill(!primary.equals(before), ColdFaultSeries.gapSince(begin, client)));
            }
        } catch (FleetException e) {
            console.println(
                    ColdFault.AGENT_KILLED.label() + ", iteration " + (kills.size() + 1) + ": " + e.getMessage());
        }
    }
}
