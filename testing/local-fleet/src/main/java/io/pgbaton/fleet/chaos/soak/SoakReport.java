package io.pgbaton.fleet.chaos.soak;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The result of a soak. `command` repeats it.
public record SoakReport(
        String command, Injected injected, Operations operations, int handovers, List<String> violations) {

    /// The steps that ran, and the number of clones that followed.
    public record Injected(int rounds, int faults, int commands, int clones, DryRuns dryRuns) {}

    /// `disturbed` counts the commands that failed during a fault after a clean dry run.
    public record DryRuns(int compared, int disturbed) {}

    /// The clients' appends by result, and their reads. `lost` is null if the final values could not be read.
    public record Operations(
            long acknowledged,
            long failed,
            long unknown,
            @Nullable Integer lost,
            int reads) {}

    public List<List<String>> table() {
        return List.of(
                List.of("Command", command),
                List.of("Faults", injected.faults() + " in " + injected.rounds() + " rounds"),
                List.of("Operator commands", Integer.toString(injected.commands())),
                List.of(
                        "Dry runs compared",
                        injected.dryRuns().compared() + ", of which faults overtook "
                                + injected.dryRuns().disturbed()),
                List.of("Primary changes", Integer.toString(handovers)),
                List.of("Clones", Integer.toString(injected.clones())),
                List.of(
                        "Appends",
                        operations.acknowledged() + " acknowledged, " + operations.failed() + " failed, "
                                + operations.unknown() + " unknown"),
                List.of("Reads", Integer.toString(operations.reads())),
                List.of("Acknowledged values lost", Objects.toString(operations.lost(), "unknown")),
                List.of("Violations", Integer.toString(violations.size())));
    }
}
