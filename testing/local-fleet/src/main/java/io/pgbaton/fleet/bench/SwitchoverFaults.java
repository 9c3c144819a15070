package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.FleetSpec;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.ScenarioRunner;
import io.pgbaton.fleet.chaos.scenario.ScenarioCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Makes each step of a switchover fail in turn, and reports the effect and the CLI output.
public final class SwitchoverFaults {

    private SwitchoverFaults() {}

    public static List<ScenarioResult> run() {
        List<Scenario> scenarios = ScenarioCatalog.SWITCHOVERS.scenarios();
        try (ScenarioRunner runner =
                new ScenarioRunner(scenarios, FleetSpec.of(true, List.of()), true, Optional.empty())) {
            return scenarios.stream()
                    .flatMap(scenario -> runner.run(scenario, 1).stream())
                    .toList();
        }
    }

    public static List<List<String>> table(List<ScenarioResult> outcomes) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Step", "Fault", "Longest write gap", "Two writable", "Rows lost", "CLI output", "Result"));
        outcomes.forEach(outcome -> rows.add(row(outcome)));
        return rows;
    }

    private static List<String> row(ScenarioResult outcome) {
        ClientImpact impact = outcome.figures();
        return List.of(
                stepOf(outcome),
                outcome.title(),
                String.format(Locale.ROOT, "%,d ms", impact.gapMillis()),
                impact.conflicts() == 0 ? "never" : impact.conflicts() + " WRITES",
                Long.toString(impact.lost()),
                outcome.notes().isEmpty() ? "–" : String.join("; ", outcome.notes()),
                Stream.concat(Stream.of(outcome.skipped()), outcome.broken().stream())
                        .filter(text -> !text.isEmpty())
                        .reduce((one, other) -> one + "; " + other)
                        .orElse("passed"));
    }

    /// Extracts the step from the scenario name: `stopping` from `switchover-stopping-agent-killed`.
    private static String stepOf(ScenarioResult outcome) {
        return outcome.scene().split("-", -1)[1];
    }
}
