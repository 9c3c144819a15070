package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.client.Median;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Formats scenario results as a table.
public final class ChaosTable {

    private ChaosTable() {}

    /// Returns one row per scenario, with the median write gap and the total of safety violations.
    public static List<List<String>> rows(List<ScenarioResult> outcomes) {
        Map<String, List<ScenarioResult>> byScenario = new LinkedHashMap<>();
        outcomes.forEach(outcome -> byScenario
                .computeIfAbsent(outcome.scene(), _ -> new ArrayList<>())
                .add(outcome));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "", "Fault", "Longest write gap", "Two writable", "Rows lost", "Handovers", "Recovery time", "Result"));
        byScenario.values().forEach(runs -> rows.add(row(runs)));
        return rows;
    }

    private static List<String> row(List<ScenarioResult> runs) {
        ScenarioResult first = runs.getFirst();
        List<ClientImpact> impacts = runs.stream().map(ScenarioResult::figures).toList();
        long conflicts = impacts.stream().mapToLong(ClientImpact::conflicts).sum();
        return List.of(
                Integer.toString(first.number()),
                first.title(),
                millis(impacts.stream().map(ClientImpact::gapMillis).toList()),
                conflicts == 0 ? "never" : conflicts + " WRITES",
                Long.toString(impacts.stream().mapToLong(ClientImpact::lost).sum()),
                Integer.toString(
                        impacts.stream().mapToInt(ClientImpact::handovers).sum()),
                millis(impacts.stream().map(ClientImpact::backMillis).toList()),
                verdict(runs));
    }

    private static String verdict(List<ScenarioResult> runs) {
        long broken =
                runs.stream().filter(outcome -> !outcome.broken().isEmpty()).count();
        long late = runs.stream().filter(outcome -> !outcome.late().isEmpty()).count();
        if (runs.stream().anyMatch(outcome -> !outcome.skipped().isEmpty())) {
            return "skipped";
        }
        if (broken > 0) {
            return "FAILED (" + broken + " of " + runs.size() + ")";
        }
        return late > 0 ? "late (" + late + " of " + runs.size() + ")" : "passed";
    }

    private static String millis(List<Long> impacts) {
        return String.format(Locale.ROOT, "%,d ms", Median.of(impacts));
    }
}
