package io.pgbaton.fleet.bench.cold;

import io.pgbaton.fleet.client.Median;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The results of one newly started fleet: its first and fifth fault, the time of a promotion without pgbaton, and
/// the number of acknowledged rows that were lost.
public record ColdRound(ColdFault fault, FaultImpact first, FaultImpact fifth, long promotionMillis, long lost) {

    /// The effect of one fault. `gapMillis` is the longest time without an acknowledged write. `phases` holds the
    /// milliseconds since the primary was last seen healthy, from the failover service's explanation, if there is
    /// one.
    public record FaultImpact(long gapMillis, Map<String, Long> phases) {
        public FaultImpact {
            phases = Map.copyOf(phases);
        }

        /// Formats the gap and the phases in chronological order.
        String account() {
            List<String> steps = phases.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue())
                    .map(step -> step.getKey() + " " + step.getValue())
                    .toList();
            return gapMillis + " ms" + (steps.isEmpty() ? "" : " (" + String.join(", ", steps) + ")");
        }
    }

    /// Returns a one-line summary.
    public String words() {
        return fault.words() + ": first " + first.account() + ", fifth " + fifth.account() + "; pg_promote alone "
                + promotionMillis + " ms" + (lost == 0 ? "" : "; " + lost + " acknowledged rows lost");
    }

    /// Returns the median of each phase, over the faults that include it.
    static Map<String, Long> phases(List<FaultImpact> blows) {
        Map<String, Long> medians = new TreeMap<>();
        blows.stream()
                .flatMap(blow -> blow.phases().keySet().stream())
                .distinct()
                .forEach(step -> medians.put(
                        step,
                        Median.of(blows.stream()
                                .filter(blow -> blow.phases().containsKey(step))
                                .map(blow -> blow.phases().getOrDefault(step, 0L))
                                .toList())));
        return medians;
    }
}
