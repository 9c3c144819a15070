package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.client.Median;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The results of all rounds of one fault. `conflicts` counts writes that prove a split-brain, and `missed` lists
/// failed checks and missed time targets. `loaded` holds each round of a fault under pgbench.
public record FailoverRow(
        String fault,
        int rounds,
        long gapMedianMillis,
        long gapLongestMillis,
        long conflicts,
        long lost,
        long wholeMedianMillis,
        long writesPerSecond,
        String aim,
        int missedRounds,
        List<String> missed,
        List<LoadedSample> loaded) {

    public static final List<String> HEADINGS = List.of(
            "Fault",
            "Longest write gap: median",
            "max",
            "Two writable at once",
            "Acknowledged rows lost",
            "Recovery time",
            "Writes per second",
            "Target",
            "");

    public FailoverRow {
        missed = List.copyOf(missed);
    }

    static FailoverRow of(FailoverFault fault, List<ScenarioResult> results) {
        List<ClientImpact> impacts =
                results.stream().map(ScenarioResult::figures).toList();
        List<Long> gaps = impacts.stream().map(ClientImpact::gapMillis).toList();
        return new FailoverRow(
                results.getFirst().title() + fault.titleSuffix(),
                results.size(),
                Median.of(gaps),
                Collections.max(gaps),
                impacts.stream().mapToLong(ClientImpact::conflicts).sum(),
                impacts.stream().mapToLong(ClientImpact::lost).sum(),
                Median.of(impacts.stream().map(ClientImpact::backMillis).toList()),
                Median.of(impacts.stream().map(ClientImpact::writesPerSecond).toList()),
                fault.target(),
                Math.toIntExact(
                        results.stream().filter(ScenarioResult::missedAnything).count()),
                results.stream()
                        .flatMap(outcome -> Stream.concat(outcome.broken().stream(), outcome.late().stream()))
                        .toList(),
                List.of());
    }

    public List<String> cells() {
        return List.of(
                fault,
                millis(gapMedianMillis),
                millis(gapLongestMillis),
                conflicts == 0 ? "never" : conflicts + " WRITES",
                Long.toString(lost),
                millis(wholeMedianMillis),
                Long.toString(writesPerSecond),
                aim,
                verdict());
    }

    String verdict() {
        return missedRounds == 0 ? "passed" : "missed in " + missedRounds + " of " + rounds;
    }

    static String millis(long millis) {
        return String.format(Locale.ROOT, "%,d ms", millis);
    }
}
