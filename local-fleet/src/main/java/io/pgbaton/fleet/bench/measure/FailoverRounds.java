package io.pgbaton.fleet.bench.measure;

import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.suite.ChaosSuite;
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
        bySettings.forEach((settings, same) -> rows.addAll(play(settings, same)));
        return rows;
    }

    private List<FailoverRow> play(String agentSettings, List<FailoverFault> faults) {
        Map<String, List<ScenarioResult>> outcomes = new HashMap<>();
        List<Scenario> scenarios =
                ChaosSuite.named(faults.stream().map(FailoverFault::scene).toList());
        new ChaosSuite(BenchSetup.aside(), new ChaosSuite.Options(shortened, agentSettings, Optional.empty(), secured))
                .play(scenarios, rounds, outcome -> {
                    BenchSetup.aside().say(ChaosTable.line(outcome));
                    outcomes.computeIfAbsent(outcome.scene(), _ -> new ArrayList<>())
                            .add(outcome);
                });
        return faults.stream()
                .filter(fault -> outcomes.containsKey(fault.scene()))
                .map(fault -> FailoverRow.of(fault, outcomes.getOrDefault(fault.scene(), List.of())))
                .toList();
    }
}
