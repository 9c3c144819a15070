package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.scenario.ChaosSuite;
import io.pgbaton.fleet.chaos.scenario.SwitchoverScenarios;
import io.pgbaton.fleet.hosts.HostRequirements;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Makes each step of a switchover fail in turn, and reports the effect and the CLI output.
public final class SwitchoverFaults {

    private static final ChaosSuite.Options OPTIONS = new ChaosSuite.Options(true, "", Optional.empty(), true);

    private SwitchoverFaults() {}

    public static List<ScenarioResult> run() {
        HostRequirements.missing().ifPresent(missing -> {
            throw new FleetException(missing);
        });
        List<ScenarioResult> outcomes = new ArrayList<>();
        new ChaosSuite(BenchSetup.stderr(), OPTIONS).run(SwitchoverScenarios.all(), 1, outcome -> {
            outcomes.add(outcome);
            BenchSetup.stderr().println(ChaosTable.line(outcome));
        });
        return outcomes;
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
