package io.pgbaton.fleet.bench.measure;

import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.client.Median;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Formats scenario results as progress lines and as a table.
public final class ChaosTable {

    private ChaosTable() {}

    /// Formats one result as a progress line.
    public static String line(ScenarioResult outcome) {
        if (!outcome.skipped().isEmpty()) {
            return outcome.scene() + " is skipped: " + outcome.skipped();
        }
        ClientImpact figures = outcome.figures();
        String verdict = Stream.concat(outcome.broken().stream(), outcome.late().stream())
                .reduce((one, other) -> one + "; " + other)
                .orElse("passed");
        return String.format(
                Locale.ROOT,
                "%-32s gap %6d ms, %d handovers, %d lost, %d conflicts: %s%s",
                outcome.scene(),
                figures.gapMillis(),
                figures.handovers(),
                figures.lost(),
                figures.conflicts(),
                verdict,
                outcome.notes().isEmpty() ? "" : " (" + String.join("; ", outcome.notes()) + ")");
    }

    /// Returns one row per scenario, with the median write gap and the total of safety violations.
    public static List<List<String>> rows(List<ScenarioResult> outcomes) {
        Map<String, List<ScenarioResult>> byScene = new LinkedHashMap<>();
        outcomes.forEach(outcome ->
                byScene.computeIfAbsent(outcome.scene(), _ -> new ArrayList<>()).add(outcome));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "", "Fault", "Longest write gap", "Two writable", "Rows lost", "Handovers", "Recovery time", "Result"));
        byScene.values().forEach(same -> rows.add(row(same)));
        return rows;
    }

    private static List<String> row(List<ScenarioResult> same) {
        ScenarioResult first = same.getFirst();
        List<ClientImpact> figures = same.stream().map(ScenarioResult::figures).toList();
        long conflicts = figures.stream().mapToLong(ClientImpact::conflicts).sum();
        return List.of(
                Integer.toString(first.number()),
                first.title(),
                millis(figures.stream().map(ClientImpact::gapMillis).toList()),
                conflicts == 0 ? "never" : conflicts + " WRITES",
                Long.toString(figures.stream().mapToLong(ClientImpact::lost).sum()),
                Integer.toString(
                        figures.stream().mapToInt(ClientImpact::handovers).sum()),
                millis(figures.stream().map(ClientImpact::backMillis).toList()),
                verdict(same));
    }

    private static String verdict(List<ScenarioResult> same) {
        long broken =
                same.stream().filter(outcome -> !outcome.broken().isEmpty()).count();
        long late = same.stream().filter(outcome -> !outcome.late().isEmpty()).count();
        if (same.stream().anyMatch(outcome -> !outcome.skipped().isEmpty())) {
            return "skipped";
        }
        if (broken > 0) {
            return "FAILED (" + broken + " of " + same.size() + ")";
        }
        return late > 0 ? "late (" + late + " of " + same.size() + ")" : "passed";
    }

    private static String millis(List<Long> figures) {
        return String.format(Locale.ROOT, "%,d ms", Median.of(figures));
    }
}
