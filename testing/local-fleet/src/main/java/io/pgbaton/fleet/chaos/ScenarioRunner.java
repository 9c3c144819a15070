package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.run.Fleet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs scenarios and reports their effect on clients. Consecutive scenarios with the same [FleetLayout] share a
/// fleet. The runner restores its health after each one, and replaces it if a script or the recovery has failed.
public final class ScenarioRunner implements AutoCloseable {

    /// Kafka clients log every connection that a fault breaks. The reference keeps the level from being reset.
    private static final Logger KAFKA = Logger.getLogger("org.apache.kafka");

    private final List<Scenario> planned;
    private final FleetSpec spec;
    private final boolean shortened;
    private final Optional<Path> logs;
    private final ConsoleOutput console = ConsoleOutput.standard().stderr();
    private @Nullable HostFleet current;
    private @Nullable FleetLayout layout;

    private record Outcome(List<ScenarioResult> results, boolean fleetUsable) {}

    /// Creates a runner without starting a fleet.
    ///
    /// @param planned the scenarios that may run. A fleet meets the needs of all those with its layout
    /// @param shortened whether to shorten idle waits
    /// @param logs where to copy the log files if a scenario fails, is interrupted or misses a time target
    public ScenarioRunner(List<Scenario> planned, FleetSpec spec, boolean shortened, Optional<Path> logs) {
        this.planned = planned;
        this.spec = spec;
        this.shortened = shortened;
        this.logs = logs;
        KAFKA.setLevel(Level.OFF);
    }

    /// Runs `scenario` on the first cluster of a running sandbox.
    public static ScenarioResult runOn(Fleet sandbox, Scenario scenario) {
        return runOn(HostFleet.of(sandbox), scenario);
    }

    /// Runs `scenario` on the first cluster of a fleet that the caller has prepared.
    public static ScenarioResult runOn(HostFleet hosts, Scenario scenario) {
        return hosts.asOperator(() -> play(hosts, scenario, false, 1)).results().getFirst();
    }

    /// Runs `scenario`, prints its progress, and returns one result for each cluster. `seed` selects the script's
    /// random choices.
    public List<ScenarioResult> run(Scenario scenario, int seed) {
        List<ScenarioResult> results = missing(scenario)
                .map(reason -> List.of(ScenarioResult.skipped(scenario, reason)))
                .orElseGet(() -> runOnSharedFleet(scenario, seed));
        results.forEach(result -> console.println(result.summary()));
        return results;
    }

    private List<ScenarioResult> runOnSharedFleet(Scenario scenario, int seed) {
        Optional<Path> directory = logs.map(parent -> parent.resolve(scenario.name() + "-" + seed));
        HostFleet hosts = fleetWith(scenario.layout(), directory);
        hosts.saveLogsOnClose(directory);
        long begin = System.nanoTime();
        Outcome outcome = hosts.asOperator(() -> play(hosts, scenario, shortened, seed));
        console.println(scenario.name() + " (seed " + seed + ") took " + Testbed.millisSince(begin) / 1000 + " s");
        if (outcome.results().stream().anyMatch(ScenarioResult::missedAnything)) {
            directory.ifPresent(hosts.fleet()::copyLogs);
        }
        hosts.saveLogsOnClose(Optional.empty());
        if (!outcome.fleetUsable() || layout == FleetLayout.OLDER_VERSION) {
            close();
        }
        return outcome.results();
    }

    private HostFleet fleetWith(FleetLayout wanted, Optional<Path> directory) {
        if (current == null || layout != wanted) {
            close();
            Set<FleetNeed> needs = planned.stream()
                    .filter(scenario ->
                            scenario.layout() == wanted && missing(scenario).isEmpty())
                    .flatMap(scenario -> scenario.needs().stream())
                    .collect(Collectors.toSet());
            current = HostFleet.start(wanted, needs, spec, directory, console);
            layout = wanted;
        }
        return current;
    }

    private Optional<String> missing(Scenario scenario) {
        if (scenario.layout() == FleetLayout.OLDER_VERSION
                && spec.olderVersion().isEmpty()) {
            return Optional.of("it requires --upgrade-from");
        }
        return scenario.needs().stream()
                .flatMap(need -> need.missing().stream())
                .findFirst();
    }

    private static Outcome play(HostFleet hosts, Scenario scenario, boolean shortened, int seed) {
        List<ClusterPlan> plans = hosts.fleet().plan().clusters();
        List<Testbed> clusters = new ArrayList<>();
        try {
            for (ClusterPlan plan : scenario.layout().hasEveryTopology() ? plans : plans.subList(0, 1)) {
                clusters.add(new Testbed(hosts, plan, scenario, shortened, seed, clusters));
            }
            Testbed first = clusters.getFirst();
            boolean completed = attempt(clusters, () -> scenario.script().run(first));
            long begin = System.nanoTime();
            boolean streaming = attempt(clusters, () -> {
                first.restore();
                if (hosts.isSimulated()) {
                    hosts.fleet().awaitBrokers();
                }
                clusters.forEach(Testbed::awaitHealthy);
            });
            long recoveryMillis = Testbed.millisSince(begin);
            boolean recovered = streaming
                    && attempt(clusters, () -> {
                        first.rearmFleet();
                        clusters.forEach(Testbed::awaitWrites);
                    });
            return new Outcome(
                    clusters.stream()
                            .map(cluster -> cluster.result(scenario, recoveryMillis))
                            .toList(),
                    completed && recovered);
        } finally {
            clusters.forEach(Testbed::stopClients);
        }
    }

    /// Returns whether `step` completed. Its failure is a failure of every cluster.
    private static boolean attempt(List<Testbed> clusters, Runnable step) {
        try {
            step.run();
            return true;
        } catch (RuntimeException e) {
            String failure = e instanceof FleetException
                    ? String.valueOf(e.getMessage())
                    : e + " at " + List.of(e.getStackTrace());
            clusters.forEach(cluster -> cluster.fail(failure));
            return false;
        }
    }

    /// Stops the current fleet.
    @Override
    public void close() {
        if (current != null) {
            current.close();
            current = null;
        }
    }
}
