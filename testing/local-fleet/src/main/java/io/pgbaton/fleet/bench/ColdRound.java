package io.pgbaton.fleet.bench;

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
        String describe() {
            List<String> steps = phases.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue())
                    .map(step -> step.getKey() + " " + step.getValue())
                    .toList();
            return gapMillis + " ms" + (steps.isEmpty() ? "" : " (" + String.join(", ", steps) + ")");
        }
    }

    /// Returns a one-line summary.
    public String summary() {
        return fault.label() + ": first " + first.describe() + ", fifth " + fifth.describe() + "; pg_promote alone "
                + promotionMillis + " ms" + (lost == 0 ? "" : "; " + lost + " acknowledged rows lost");
    }

    /// Returns the median of each phase, over the faults that include it.
    static Map<String, Long> phases(List<FaultImpact> impacts) {
        Map<String, Long> medians = new TreeMap<>();
        impacts.stream()
                .flatMap(impact -> impact.phases().keySet().stream())
                .distinct()
                .forEach(step -> medians.put(
                        step,
                        Median.of(impacts.stream()
                                .filter(impact -> impact.phases().containsKey(step))
                                .map(impact -> impact.phases().getOrDefault(step, 0L))
                                .toList())));
        return medians;
    }
}
