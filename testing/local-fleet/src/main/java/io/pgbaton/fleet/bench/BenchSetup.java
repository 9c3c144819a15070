package io.pgbaton.fleet.bench;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetDirectoryOption;
import io.pgbaton.fleet.run.FleetLauncher;
import io.pgbaton.fleet.run.FleetShutdown;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Options and helpers that all benchmarks share: selecting or starting a fleet, and printing results.
public final class BenchSetup {

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Option(names = "--json", description = "print only a JSON array to standard output")
    private boolean json;

    public void measure(Function<Fleet, List<Measurement>> measurement) {
        print(with(measurement));
    }

    /// Runs `measurement` on the running sandbox, or on a temporary one.
    public <T> T with(Function<Fleet, T> measurement) {
        return on(FleetPlan.defaults(FleetPlan.DEFAULT_BASE_PORT, 1), measurement);
    }

    private <T> T on(FleetPlan plan, Function<Fleet, T> measurement) {
        FleetDirectory folder = choice.folder();
        boolean up = Fleet.isUp(folder);
        Fleet fleet = up ? Fleet.open(folder) : FleetLauncher.run(folder, plan, stderr());
        try {
            return measurement.apply(fleet);
        } finally {
            if (!up) {
                FleetShutdown.of(folder).killAll();
                FleetShutdown.of(folder).purge();
            }
        }
    }

    /// Runs `measurement` on a secured or an insecure fleet.
    public <T> T with(boolean secured, Function<Fleet, T> measurement) {
        FleetDirectory folder = choice.folder();
        if (Fleet.isUp(folder) && Fleet.open(folder).plan().secured() != secured) {
            throw new FleetException("The running sandbox is " + (secured ? "not secured" : "secured")
                    + ". Run ./sandbox down, so that the benchmark can start the fleet that it needs.");
        }
        FleetPlan plan = FleetPlan.defaults(FleetPlan.DEFAULT_BASE_PORT, 1);
        return on(secured ? plan : plan.insecure(), measurement);
    }

    /// Returns the directory for a fleet that the benchmark starts itself.
    FleetDirectory unusedFolder() {
        FleetDirectory folder = choice.folder();
        if (Fleet.isUp(folder)) {
            throw new FleetException("This benchmark starts its own fleet. Run ./sandbox down first.");
        }
        return folder;
    }

    public static ConsoleOutput stderr() {
        return ConsoleOutput.standard().stderr();
    }

    /// Prints `values` as JSON if `--json` is set, and `table` otherwise.
    public void print(List<?> values, List<List<String>> table) {
        ConsoleOutput console = ConsoleOutput.standard();
        if (json) {
            console.println(new String(JsonCodec.write(values), StandardCharsets.UTF_8));
        } else {
            console.table(table);
        }
    }

    public void print(List<Measurement> measurements) {
        List<List<String>> rows = new ArrayList<>();
        for (Measurement measurement : measurements) {
            rows.add(List.of(
                    measurement.what(),
                    // Use two decimals, so that a ratio of 0.45 is not rounded to a target of 0.5.
                    String.format(
                            Locale.ROOT,
                            measurement.value() < 10 ? "%,.2f %s" : "%,.1f %s",
                            measurement.value(),
                            measurement.unit()),
                    measurement.aim()));
        }
        print(measurements, rows);
    }
}
