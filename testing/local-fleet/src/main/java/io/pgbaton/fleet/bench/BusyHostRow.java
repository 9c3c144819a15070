package io.pgbaton.fleet.bench;

import java.util.List;
import java.util.Locale;

/// The result of killing the primary's agent `kills` times on an overloaded host. `failovers` is how many kills led
/// to a failover, and `longestMillis` is the longest time without an acknowledged write.
public record BusyHostRow(String fault, int kills, int failovers, long longestMillis, long lost, List<String> missed)
        implements ColdTableRow {

    /// The target is that all planned kills ran and none caused a failover.
    static BusyHostRow of(ColdFault fault, int plannedKills, List<BusyHostBench.Kill> kills, long lost) {
        int failovers =
                (int) kills.stream().filter(BusyHostBench.Kill::failedOver).count();
        List<String> missed = kills.size() == plannedKills && failovers == 0
                ? List.of()
                : List.of(failovers + " of " + kills.size() + " ended in a failover, expected none of " + plannedKills);
        long longest =
                kills.stream().mapToLong(BusyHostBench.Kill::gapMillis).max().orElse(0);
        return new BusyHostRow(fault.label(), kills.size(), failovers, longest, lost, missed);
    }

    public BusyHostRow {
        missed = List.copyOf(missed);
    }

    @Override
    public List<String> cells() {
        return List.of(
                fault,
                "–",
                String.format(Locale.ROOT, "%,d ms", longestMillis),
                "–",
                "–",
                "–",
                "–",
                "–",
                Long.toString(lost),
                failovers + " of " + kills + " ended in a failover: " + (missed.isEmpty() ? "passed" : "missed"));
    }
}
