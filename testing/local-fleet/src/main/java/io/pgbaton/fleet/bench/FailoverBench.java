package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.FleetSpec;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.ScenarioRunner;
import io.pgbaton.fleet.chaos.scenario.ScenarioCatalog;
import io.pgbaton.fleet.client.Median;
import io.pgbaton.fleet.demo.DemoFailures;
import io.pgbaton.fleet.demo.FailureReport;
import io.pgbaton.fleet.hosts.HostRequirements;
import io.pgbaton.fleet.run.Fleet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "failover",
        description = "Measures the write downtime of a client that writes 500 rows per second, as the median of all"
                + " rounds for each fault. Each component runs on a simulated host, as in ./bench chaos. Without root,"
                + " only a postmaster crash and a host loss are measured, on the sandbox.",
        footer = {
            "",
            "--short shortens idle waits: Kafka is down for 12 s instead of 5 minutes, the primary's host is isolated"
                    + " until 8 s after the failover instead of for 60 s, and the agent is frozen for 8 s instead of 30 s"
                    + " or down for 8 s instead of 20 s.",
            "",
            "The last part, which --loaded selects, runs pgbench with 8 clients on 1 GB of data. It compares a switchover,"
                    + " a postmaster crash and a host loss with a script that runs pg_ctl stop and pg_promote()."
        },
        mixinStandardHelpOptions = true)
final class FailoverBench implements Runnable {

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Mixin
    private SecurityModeOptions kinds = new SecurityModeOptions();

    @Option(names = "--rounds", paramLabel = "N", description = "rounds per fault (default: ${DEFAULT-VALUE})")
    private int rounds = 5;

    @Option(names = "--short", description = "shorten idle waits from minutes to seconds")
    private boolean shortened;

    @Option(
            names = "--logs",
            paramLabel = "DIR",
            description = "save the log files of the rounds under pgbench in this directory")
    private @Nullable Path logs;

    @Option(names = "--loaded", description = "measure only the faults under pgbench")
    private boolean loaded;

    @Option(
            names = "--loaded-rounds",
            paramLabel = "N",
            description = "rounds under pgbench, of about 4 minutes each; 0 skips them (default: ${DEFAULT-VALUE})")
    private int loadedRounds = 1;

    @Override
    public void run() {
        int fewestRounds = loaded ? 1 : 0;
        if (loadedRounds < fewestRounds) {
            throw new FleetException("--loaded-rounds must be at least " + fewestRounds + ", not " + loadedRounds);
        }
        if (loaded) {
            showWithLoaded(List.of());
            return;
        }

        HostRequirements.missing().ifPresentOrElse(this::onTheSandbox, this::onHosts);
    }

    private void onTheSandbox(String missing) {
        BenchSetup.stderr().println("Measuring only on the sandbox: " + missing);
        bench.measure(this::measure);
    }

    /// Faults with the same agent settings share a runner.
    private void onHosts() {
        Map<String, List<FailoverFault>> bySettings = FailoverFault.all().stream()
                .collect(Collectors.groupingBy(FailoverFault::agentSettings, LinkedHashMap::new, Collectors.toList()));
        List<FailoverRow> rows = new ArrayList<>();
        bySettings.forEach((settings, faults) -> {
            List<Scenario> scenarios = ScenarioCatalog.named(
                    faults.stream().map(FailoverFault::scenario).toList());
            FleetSpec spec = FleetSpec.of(kinds.secured(), settings.lines().toList());
            try (ScenarioRunner runner = new ScenarioRunner(scenarios, spec, shortened, Optional.empty())) {
                for (FailoverFault fault : faults) {
                    Scenario scenario =
                            ScenarioCatalog.named(List.of(fault.scenario())).getFirst();
                    List<ScenarioResult> results = new ArrayList<>();
                    for (int round = 1; round <= rounds; round++) {
                        results.addAll(runner.run(scenario, round));
                    }
                    if (!results.isEmpty()) {
                        rows.add(FailoverRow.of(fault, results));
                    }
                }
            }
        });
        showWithLoaded(rows);
    }

    /// Measures the faults under pgbench, and prints them below those of the idle database.
    private void showWithLoaded(List<FailoverRow> idle) {
        List<FailoverRow> rows = new ArrayList<>(idle);
        List<List<String>> cells = new ArrayList<>();
        if (!idle.isEmpty()) {
            cells.add(FailoverRow.HEADINGS);
            idle.forEach(row -> cells.add(row.cells()));
        }
        if (loadedRounds > 0) {
            List<FailoverRow> busy = new LoadedRounds(
                            loadedRounds, kinds.secured(), Optional.ofNullable(logs), BenchSetup.stderr())
                    .rows();
            rows.addAll(busy);
            cells.add(List.of());
            cells.addAll(LoadedRounds.table(busy));
        }
        bench.print(rows, cells);
        rows.forEach(row -> row.missed().forEach(what -> BenchSetup.stderr().println(row.fault() + ": " + what)));
    }

    private List<Measurement> measure(Fleet fleet) {

        List<Long> crash = new ArrayList<>();
        List<Long> host = new ArrayList<>();
        List<Long> rejoin = new ArrayList<>();
        ScenarioResult result = DemoFailures.runOn(fleet, failures -> {
            for (int round = 0; round < rounds; round++) {
                crash.add(logGap(failures.crashedServer()).gapMillis());
            }
            for (int round = 0; round < rounds; round++) {
                host.add(logGap(failures.lostHost()).gapMillis());
                rejoin.add(logGap(failures.rejoin(failures.deadNode())).wholeMillis());
            }
        });
        if (!result.broken().isEmpty()) {
            throw new FleetException(String.join("; ", result.broken()));
        }
        List<Measurement> measurements =
                new ArrayList<>(measurements("postmaster killed: write gap", crash, "median under 1000 ms"));
        measurements.addAll(measurements("host lost: write gap", host, "under lease + 2 s: 5000 ms"));
        measurements.addAll(measurements("old primary rejoin time", rejoin, "under 15000 ms"));
        return measurements;
    }

    private static FailureReport logGap(FailureReport failure) {
        System.err.println(failure.title() + ": write gap of " + failure.gapMillis() + " ms");
        return failure;
    }

    private static List<Measurement> measurements(String what, List<Long> millis, String target) {
        return List.of(
                new Measurement(what + ", median of " + millis.size(), Median.of(millis), "ms", target),
                new Measurement(what + ", shortest", Collections.min(millis), "ms", ""),
                new Measurement(what + ", longest", Collections.max(millis), "ms", ""));
    }
}
