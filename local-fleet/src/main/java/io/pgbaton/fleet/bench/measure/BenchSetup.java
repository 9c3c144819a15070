package io.pgbaton.fleet.bench.measure;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.folder.FleetFolder;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.run.BringUp;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetChoice;
import io.pgbaton.fleet.run.TakeDown;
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
    private FleetChoice choice = new FleetChoice();

    @Option(names = "--json", description = "print only a JSON array to standard output")
    private boolean json;

    public void measure(Function<Fleet, List<Measurement>> measurement) {
        show(with(measurement));
    }

    /// Runs `measurement` on the running sandbox, or on a temporary one.
    public <T> T with(Function<Fleet, T> measurement) {
        return on(FleetPlan.usual(FleetPlan.DEFAULT_BASE_PORT, 1), measurement);
    }

    private <T> T on(FleetPlan plan, Function<Fleet, T> measurement) {
        FleetFolder folder = choice.folder();
        boolean up = Fleet.isUp(folder);
        Fleet fleet = up ? Fleet.open(folder) : BringUp.run(folder, plan, aside());
        try {
            return measurement.apply(fleet);
        } finally {
            if (!up) {
                TakeDown.of(folder).atOnce();
                TakeDown.of(folder).purge();
            }
        }
    }

    /// Runs `measurement` on a secured or an insecure fleet.
    public <T> T with(boolean secured, Function<Fleet, T> measurement) {
        FleetFolder folder = choice.folder();
        if (Fleet.isUp(folder) && Fleet.open(folder).plan().secured() != secured) {
            throw new FleetException("The running sandbox is " + (secured ? "not secured" : "secured")
                    + ". Run ./sandbox down, so that the benchmark can start the fleet that it needs.");
        }
        FleetPlan plan = FleetPlan.usual(FleetPlan.DEFAULT_BASE_PORT, 1);
        return on(secured ? plan : plan.insecure(), measurement);
    }

    public static ConsoleOutput aside() {
        return ConsoleOutput.standard().aside();
    }

    /// Prints `values` as JSON if `--json` is set, and `table` otherwise.
    public void show(List<?> values, List<List<String>> table) {
        ConsoleOutput terminal = ConsoleOutput.standard();
        if (json) {
            terminal.say(new String(JsonCodec.write(values), StandardCharsets.UTF_8));
        } else {
            terminal.table(table);
        }
    }

    public void show(List<Measurement> figures) {
        List<List<String>> rows = new ArrayList<>();
        for (Measurement figure : figures) {
            rows.add(List.of(
                    figure.what(),
                    // Use two decimals, so that a ratio of 0.45 is not rounded to a target of 0.5.
                    String.format(
                            Locale.ROOT, figure.value() < 10 ? "%,.2f %s" : "%,.1f %s", figure.value(), figure.unit()),
                    figure.aim()));
        }
        show(figures, rows);
    }
}
