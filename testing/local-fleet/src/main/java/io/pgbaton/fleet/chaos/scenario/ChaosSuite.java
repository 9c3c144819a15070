package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.ScenarioRunner;
import io.pgbaton.fleet.client.PgBouncer;
import io.pgbaton.fleet.hosts.Disk;
import io.pgbaton.fleet.hosts.Network;
import io.pgbaton.fleet.hosts.WallClock;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs scenarios in sequence on one fleet. If the fleet does not recover after a scenario, the next one gets a new
/// fleet.
public final class ChaosSuite {

    private final ConsoleOutput console;
    private final Options options;

    /// Options of a run.
    ///
    /// @param shortened whether to shorten idle waits
    /// @param agentSettings lines to add to every agent's configuration
    /// @param logs where to copy the log files if a scenario fails or misses a time target
    /// @param secured whether to use production security settings
    public record Options(boolean shortened, String agentSettings, Optional<Path> logs, boolean secured) {}

    public ChaosSuite(ConsoleOutput console, Options options) {
        this.console = console;
        this.options = options;
    }

    /// Returns all scenarios in execution order.
    public static List<Scenario> scenarios() {
        return Stream.of(
                        ServerScenarios.all(),
                        PoolerScenarios.all(),
                        NetworkScenarios.all(),
                        RejoinScenarios.all(),
                        KafkaFaultScenarios.all(),
                        KafkaFaultScenarios.withTwoServices(),
                        KafkaFaultScenarios.withThreeBrokers(),
                        DiskScenarios.all(),
                        ClockScenarios.all(),
                        SwitchoverScenarios.all(),
                        MistakeScenarios.scenarios())
                .flatMap(List::stream)
                .toList();
    }

    /// Returns the scenarios with the given names, or all if `names` is empty.
    public static List<Scenario> named(List<String> names) {
        List<String> known = scenarios().stream().map(Scenario::name).toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new FleetException(
                        "Unknown scenario " + name + ". Available scenarios: " + String.join(", ", known));
            }
        }
        return scenarios().stream()
                .filter(scenario -> names.isEmpty() || names.contains(scenario.name()))
                .toList();
    }

    /// Runs each scenario `repeat` times and passes each result to `listener`.
    public void run(List<Scenario> scenarios, int repeat, Consumer<ScenarioResult> listener) {
        HostFleet.withHosts((network, root) -> run(network, root, repeated(scenarios, repeat), listener));
    }

    private void run(Network network, Path root, List<Scenario> selected, Consumer<ScenarioResult> listener) {
        boolean poolers = PgBouncer.program().isPresent();
        if (!poolers) {
            skip(filter(selected, ChaosSuite::needsPooler), listener).accept("PgBouncer is not installed");
        }
        run(
                network,
                root,
                shape(1, 1),
                filter(selected, scenario -> runsOnDefaultFleet(scenario) && (poolers || !needsPooler(scenario))),
                listener);
        run(network, root, shape(1, 2), filter(selected, ChaosSuite::needsTwoServices), listener);
        run(network, root, shape(3, 1), filter(selected, ChaosSuite::needsThreeBrokers), listener);
        List<Scenario> withDisks = filter(selected, ChaosSuite::needsDisks);
        Disk.missing()
                .ifPresentOrElse(
                        skip(withDisks, listener),
                        () -> run(network, root, shape(1, 1, HostFleet.Isolation.DISK), withDisks, listener));
        List<Scenario> withClocks = filter(selected, ChaosSuite::needsClocks);
        WallClock.missing()
                .ifPresentOrElse(
                        skip(withClocks, listener),
                        () -> run(network, root, shape(1, 1, HostFleet.Isolation.CLOCK), withClocks, listener));
    }

    private static Consumer<String> skip(List<Scenario> scenarios, Consumer<ScenarioResult> listener) {
        return reason -> scenarios.forEach(scenario -> listener.accept(ScenarioResult.skipped(scenario, reason)));
    }

    private void run(
            Network network,
            Path root,
            HostFleet.Shape shape,
            List<Scenario> scenarios,
            Consumer<ScenarioResult> listener) {
        @Nullable HostFleet fleet = null;
        try {
            for (Scenario scenario : scenarios) {
                if (fleet == null) {
                    fleet = HostFleet.on(network, root.resolve("fleet"), shape, console.stderr());
                }
                ScenarioResult outcome = new ScenarioRunner(fleet, options.shortened()).run(scenario);
                listener.accept(outcome);
                if (!outcome.broken().isEmpty() || !outcome.late().isEmpty()) {
                    HostFleet failedFleet = fleet;
                    options.logs().ifPresent(logs -> failedFleet.copyLogs(logs.resolve(scenario.name())));
                }
                if (!fleet.isUsable()) {
                    fleet.close();
                    fleet = null;
                }
            }
        } finally {
            Optional.ofNullable(fleet).ifPresent(HostFleet::close);
        }
    }

    private static List<Scenario> repeated(List<Scenario> scenarios, int repeat) {
        return scenarios.stream()
                .flatMap(scenario -> Stream.generate(() -> scenario).limit(repeat))
                .toList();
    }

    private HostFleet.Shape shape(int brokers, int failoverServices, HostFleet.Isolation... own) {
        return new HostFleet.Shape(brokers, failoverServices, Set.of(own), options.agentSettings(), options.secured());
    }

    private static List<Scenario> filter(List<Scenario> scenarios, Predicate<Scenario> predicate) {
        return scenarios.stream().filter(predicate).toList();
    }

    private static boolean runsOnDefaultFleet(Scenario scenario) {
        return !needsThreeBrokers(scenario)
                && !needsTwoServices(scenario)
                && !needsDisks(scenario)
                && !needsClocks(scenario);
    }

    private static boolean needsPooler(Scenario scenario) {
        return isOneOf(SwitchoverScenarios.withPooler(), scenario) || isOneOf(PoolerScenarios.all(), scenario);
    }

    private static boolean needsTwoServices(Scenario scenario) {
        return isOneOf(KafkaFaultScenarios.withTwoServices(), scenario);
    }

    private static boolean needsThreeBrokers(Scenario scenario) {
        return isOneOf(KafkaFaultScenarios.withThreeBrokers(), scenario);
    }

    private static boolean needsDisks(Scenario scenario) {
        return isOneOf(DiskScenarios.all(), scenario);
    }

    private static boolean needsClocks(Scenario scenario) {
        return isOneOf(ClockScenarios.all(), scenario);
    }

    private static boolean isOneOf(List<Scenario> scenarios, Scenario scenario) {
        return scenarios.stream().anyMatch(other -> other.name().equals(scenario.name()));
    }
}
