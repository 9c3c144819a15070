package io.pgbaton.fleet.bench.cold;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.client.Writer;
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
    private static final Duration WATCHED = Duration.ofSeconds(10);

    /// `gapMillis` is the longest time without an acknowledged write.
    record Kill(boolean failedOver, long gapMillis) {}

    private final HostFleet hosts;
    private final ColdFaultSeries cold;
    private final ConsoleOutput terminal;

    BusyHostBench(HostFleet hosts, ConsoleOutput terminal) {
        this.hosts = hosts;
        this.cold = new ColdFaultSeries(hosts);
        this.terminal = terminal;
    }

    BusyHostRow row(Duration settle) {
        Writer client = cold.client();
        List<Kill> kills = new ArrayList<>();
        try (client) {
            cold.awaitReady(client, settle);
            ProcessorLoad load = ProcessorLoad.of(
                    BUSY_PROCESSES, hosts.host(cold.primary()).namespace().entrance());
            try (load) {
                killAll(client, kills);
            }
            cold.awaitWhole();
        }
        return BusyHostRow.of(ColdFault.AGENT_KILLED, KILLS, kills, cold.lost(client.log()));
    }

    /// Logs a failed iteration and stops there. The earlier iterations are kept.
    private void killAll(Writer client, List<Kill> kills) {
        try {
            NodePlan primary = cold.primary();
            while (kills.size() < KILLS) {
                cold.awaitAgent(primary);
                long begin = System.nanoTime();
                cold.strike(ColdFault.AGENT_KILLED, primary);
                NodePlan before = primary;
                Deadline.in(WATCHED).await(() -> ColdFaultSeries.writesElsewhere(before, client));
                cold.awaitWhole();
                ColdFaultSeries.awaitRows(client);
                // A late failover is attributed to the next iteration.
                primary = cold.primary();
                kills.add(new Kill(!primary.equals(before), ColdFaultSeries.gapSince(begin, client)));
            }
        } catch (FleetException e) {
            terminal.say(ColdFault.AGENT_KILLED.words() + ", iteration " + (kills.size() + 1) + ": " + e.getMessage());
        }
    }
}
