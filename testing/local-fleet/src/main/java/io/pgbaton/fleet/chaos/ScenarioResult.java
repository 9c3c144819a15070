package io.pgbaton.fleet.chaos;

import java.util.List;

/// The result of one scenario. `broken` lists failed checks, and `late` lists time targets for an idle machine that
/// were missed. `skipped` is the reason why the scenario could not run on this machine, or empty. `notes` holds
/// output that an operator would have seen.
public record ScenarioResult(
        int number,
        String scene,
        String title,
        ClientImpact figures,
        List<String> notes,
        List<String> broken,
        List<String> late,
        String skipped) {

    public ScenarioResult {
        notes = List.copyOf(notes);
        broken = List.copyOf(broken);
        late = List.copyOf(late);
    }

    public static ScenarioResult skipped(Scenario scene, String reason) {
        return skipped(scene.number(), scene.name(), scene.title(), reason);
    }

    public static ScenarioResult skipped(int number, String scene, String title, String reason) {
        ClientImpact none = new ClientImpact(0, 0, 0, 0, 0, 0, 0, "");
        return new ScenarioResult(number, scene, title, none, List.of(), List.of(), List.of(), reason);
    }
}
