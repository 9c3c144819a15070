package io.pgbaton.fleet.bench.measure;

import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.client.Median;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The results of all rounds of one fault. `conflicts` counts writes that prove a split-brain, and `missed` lists
/// failed checks and missed time targets.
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
        List<String> missed) {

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

    static FailoverRow of(FailoverFault fault, List<ScenarioResult> same) {
        List<ClientImpact> figures = same.stream().map(ScenarioResult::figures).toList();
        List<Long> gaps = figures.stream().map(ClientImpact::gapMillis).toList();
        return new FailoverRow(
                same.getFirst().title() + fault.with(),
                same.size(),
                Median.of(gaps),
                Collections.max(gaps),
                figures.stream().mapToLong(ClientImpact::conflicts).sum(),
                figures.stream().mapToLong(ClientImpact::lost).sum(),
                Median.of(figures.stream().map(ClientImpact::backMillis).toList()),
                Median.of(figures.stream().map(ClientImpact::writesPerSecond).toList()),
                fault.aim(),
                Math.toIntExact(same.stream().filter(FailoverRow::missed).count()),
                same.stream()
                        .flatMap(outcome -> Stream.concat(outcome.broken().stream(), outcome.late().stream()))
                        .toList());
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
                missedRounds == 0 ? "passed" : "missed in " + missedRounds + " of " + rounds);
    }

    private static boolean missed(ScenarioResult outcome) {
        return !outcome.broken().isEmpty() || !outcome.late().isEmpty();
    }

    private static String millis(long millis) {
        return String.format(Locale.ROOT, "%,d ms", millis);
    }
}
