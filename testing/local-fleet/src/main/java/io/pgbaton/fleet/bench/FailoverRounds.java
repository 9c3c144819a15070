package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.scenario.ChaosSuite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs the faults on simulated hosts. Faults with the same agent settings share one fleet.
public record FailoverRounds(int rounds, boolean shortened, boolean secured) {

    public List<FailoverRow> rows(List<FailoverFault> faults) {
        Map<String, List<FailoverFault>> bySettings = new LinkedHashMap<>();
        faults.forEach(fault -> bySettings
                .computeIfAbsent(fault.agentSettings(), _ -> new ArrayList<>())
                .add(fault));
        List<FailoverRow> rows = new ArrayList<>();
        bySettings.forEach((settings, group) -> rows.addAll(run(settings, group)));
        return rows;
    }

    private List<FailoverRow> run(String agentSettings, List<FailoverFault> faults) {
        Map<String, List<ScenarioResult>> outcomes = new HashMap<>();
        List<Scenario> scenarios =
                ChaosSuite.named(faults.stream().map(FailoverFault::scenario).toList());
        new ChaosSuite(BenchSetup.stderr(), new ChaosSuite.Options(shortened, agentSettings, Optional.empty(), secured))
                .run(scenarios, rounds, outcome -> {
                    BenchSetup.stderr().println(ChaosTable.line(outcome));
                    outcomes.computeIfAbsent(outcome.scene(), _ -> new ArrayList<>())
                            .add(outcome);
                });
        return faults.stream()
                .filter(fault -> outcomes.containsKey(fault.scenario()))
                .map(fault -> FailoverRow.of(fault, outcomes.getOrDefault(fault.scenario(), List.of())))
                .toList();
    }
}
