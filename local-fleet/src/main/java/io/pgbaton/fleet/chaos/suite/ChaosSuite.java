package io.pgbaton.fleet.chaos.suite;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.ScenarioRunner;
import io.pgbaton.fleet.chaos.mistake.MistakeScenarios;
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

    private final ConsoleOutput terminal;
    private final Options options;

    /// Options of a run.
    ///
    /// @param shortened whether to shorten idle waits
    /// @param agentSettings lines to add to every agent's configuration
    /// @param logs where to copy the log files if a scenario fails or misses a time target
    /// @param secured whether to use production security settings
    public record Options(boolean shortened, String agentSettings, Optional<Path> logs, boolean secured) {}

    public ChaosSuite(ConsoleOutput terminal, Options options) {
        this.terminal = terminal;
        this.options = options;
    }

    /// Returns all scenarios in execution order.
    public static List<Scenario> scenarios() {
        return Stream.of(
                        ServerScenarios.all(),
                        NetworkScenarios.all(),
                        ReturnScenarios.all(),
                        BusScenarios.all(),
                        BusScenarios.ofTwoServices(),
                        BusScenarios.ofThreeBrokers(),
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
    public void play(List<Scenario> scenarios, int repeat, Consumer<ScenarioResult> audience) {
        HostFleet.visit((network, root) -> play(network, root, repeated(scenarios, repeat), audience));
    }

    private void play(Network network, Path root, List<Scenario> wanted, Consumer<ScenarioResult> audience) {
        boolean poolers = PgBouncer.program().isPresent();
        if (!poolers) {
            skip(only(wanted, ChaosSuite::wantsPooler), audience).accept("PgBouncer is not installed");
        }
        play(
                network,
                root,
                shape(1, 1),
                only(wanted, scenario -> isUsual(scenario) && (poolers || !wantsPooler(scenario))),
                audience);
        play(network, root, shape(1, 2), only(wanted, ChaosSuite::wantsServices), audience);
        play(network, root, shape(3, 1), only(wanted, ChaosSuite::wantsBrokers), audience);
        List<Scenario> withDisks = only(wanted, ChaosSuite::wantsDisks);
        Disk.missing()
                .ifPresentOrElse(
                        skip(withDisks, audience),
                        () -> play(network, root, shape(1, 1, HostFleet.Own.DISK), withDisks, audience));
        List<Scenario> withClocks = only(wanted, ChaosSuite::wantsClocks);
        WallClock.missing()
                .ifPresentOrElse(
                        skip(withClocks, audience),
                        () -> play(network, root, shape(1, 1, HostFleet.Own.CLOCK), withClocks, audience));
    }

    private static Consumer<String> skip(List<Scenario> scenarios, Consumer<ScenarioResult> audience) {
        return why -> scenarios.forEach(scenario -> audience.accept(ScenarioResult.skipped(scenario, why)));
    }

    private void play(
            Network network,
            Path root,
            HostFleet.Shape shape,
            List<Scenario> scenarios,
            Consumer<ScenarioResult> audience) {
        @Nullable HostFleet fleet = null;
        try {
            for (Scenario scenario : scenarios) {
                if (fleet == null) {
                    fleet = HostFleet.on(network, root.resolve("fleet"), shape, terminal.aside());
                }
                ScenarioResult outcome = new ScenarioRunner(fleet, options.shortened()).play(scenario);
                audience.accept(outcome);
                if (!outcome.broken().isEmpty() || !outcome.late().isEmpty()) {
                    HostFleet broken = fleet;
                    options.logs().ifPresent(logs -> broken.keepLogs(logs.resolve(scenario.name())));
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

    private HostFleet.Shape shape(int brokers, int failoverServices, HostFleet.Own... own) {
        return new HostFleet.Shape(brokers, failoverServices, Set.of(own), options.agentSettings(), options.secured());
    }

    private static List<Scenario> only(List<Scenario> scenarios, Predicate<Scenario> which) {
        return scenarios.stream().filter(which).toList();
    }

    private static boolean isUsual(Scenario scenario) {
        return !wantsBrokers(scenario) && !wantsServices(scenario) && !wantsDisks(scenario) && !wantsClocks(scenario);
    }

    private static boolean wantsPooler(Scenario scenario) {
        return isOneOf(SwitchoverScenarios.ofPoolers(), scenario);
    }

    private static boolean wantsServices(Scenario scenario) {
        return isOneOf(BusScenarios.ofTwoServices(), scenario);
    }

    private static boolean wantsBrokers(Scenario scenario) {
        return isOneOf(BusScenarios.ofThreeBrokers(), scenario);
    }

    private static boolean wantsDisks(Scenario scenario) {
        return isOneOf(DiskScenarios.all(), scenario);
    }

    private static boolean wantsClocks(Scenario scenario) {
        return isOneOf(ClockScenarios.all(), scenario);
    }

    private static boolean isOneOf(List<Scenario> scenarios, Scenario scenario) {
        return scenarios.stream().anyMatch(other -> other.name().equals(scenario.name()));
    }
}
