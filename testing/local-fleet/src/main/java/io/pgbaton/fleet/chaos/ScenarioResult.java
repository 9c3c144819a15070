package io.pgbaton.fleet.chaos;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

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

    /// Whether a check failed or a time target was missed.
    public boolean missedAnything() {
        return !broken.isEmpty() || !late.isEmpty();
    }

    /// Formats the result as a progress line.
    public String summary() {
        if (!skipped.isEmpty()) {
            return scene + " is skipped: " + skipped;
        }
        String verdict = Stream.concat(broken.stream(), late.stream())
                .reduce((one, other) -> one + "; " + other)
                .orElse("passed");
        return String.format(
                Locale.ROOT,
                "%-32s gap %6d ms, %d handovers, %d lost, %d conflicts: %s%s",
                scene,
                figures.gapMillis(),
                figures.handovers(),
                figures.lost(),
                figures.conflicts(),
                verdict,
                notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")");
    }

    static ScenarioResult skipped(Scenario scenario, String reason) {
        ClientImpact none = new ClientImpact(0, 0, 0, 0, 0, 0, 0, "");
        return new ScenarioResult(
                scenario.number(), scenario.name(), scenario.title(), none, List.of(), List.of(), List.of(), reason);
    }
}
