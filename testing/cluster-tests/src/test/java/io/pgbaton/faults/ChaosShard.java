package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.chaos.FleetLayout;
import io.pgbaton.fleet.chaos.FleetNeed;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.scenario.ScenarioCatalog;
import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;

/// Assigns every scenario of the [ScenarioCatalog] to one shard, and turns it into a test. The tests check what must
/// hold on any machine. Only `./bench chaos` checks durations.
///
/// The system property `pgbaton.scenarios` selects scenarios by name, as in `host-gone,poison`.
enum ChaosShard {
    FEATURES(1),
    FAULTS(1),
    SWITCHOVER(1),
    MISTAKES(1),
    ROUTINE(1),
    /// Needs its own fleet, because the WAL of its many timelines would fill the disks of [#ROUTINE].
    ROUTERS(1),
    /// Seed 2 makes the standbys lag before the power loss.
    OUTAGES(2),
    SECURITY(1),
    /// Requires an unpacked older distribution in the system property `pgbaton.upgrade.from`.
    UPGRADE(1);

    private final int seed;

    ChaosShard(int seed) {
        this.seed = seed;
    }

    private static ChaosShard of(ScenarioCatalog topic, Scenario scenario) {
        return switch (topic) {
            case HOSTS ->
                switch (scenario.name()) {
                    case "host-gone", "primary-isolated" -> FEATURES;

                    default -> FAULTS;
                };
            case ROUTING ->
                scenario.needs().contains(FleetNeed.ROUTERS)
                        ? ROUTERS
                        : scenario.name().startsWith("switchover-") ? SWITCHOVER : FEATURES;
            case CONTROL_PLANE, TAKEOVERS, DISKS_AND_CLOCKS -> FAULTS;
            case SWITCHOVERS -> SWITCHOVER;
            case MISTAKES -> MISTAKES;
            case ROUTINE -> scenario.name().equals("agent-trouble") ? FEATURES : ROUTINE;
            case OUTAGES -> OUTAGES;
            case SECURITY -> SECURITY;
            case UPGRADES -> UPGRADE;
        };
    }

    /// Returns one test for each selected scenario of this shard. Closing the stream removes their fleet.
    Stream<DynamicTest> tests() {
        List<String> selected = namesOf(ScenarioCatalog.named(
                Stream.of(System.getProperty("pgbaton.scenarios", "").split(",", -1))
                        .filter(name -> !name.isEmpty())
                        .toList()));
        List<Scenario> scenarios = Stream.of(ScenarioCatalog.values())
                .flatMap(topic -> topic.scenarios().stream().filter(scenario -> of(topic, scenario) == this))
                .filter(scenario -> selected.contains(scenario.name()))
                .toList();
        ChaosProcess bench = new ChaosProcess(name().toLowerCase(Locale.ROOT), arguments(scenarios));
        return scenarios.stream()
                .map(scenario -> DynamicTest.dynamicTest(scenario.name(), () -> verify(scenario, bench)))
                .onClose(bench::close);
    }

    private List<String> arguments(List<Scenario> scenarios) {
        List<String> arguments = new ArrayList<>(List.of(
                "chaos",
                "--stdin",
                "--short",
                "--seed=" + seed,
                "--logs=" + ChaosProcess.LOGS,
                "--only=" + String.join(",", namesOf(scenarios))));

        String olderVersion = System.getProperty("pgbaton.upgrade.from", "");
        if (this == UPGRADE && !olderVersion.isEmpty()) {
            arguments.add("--upgrade-from=" + olderVersion);
        }
        return arguments;
    }

    private void verify(Scenario scenario, ChaosProcess bench) throws IOException {
        if (scenario.layout() != FleetLayout.LOOPBACK) {
            HostRequirements.missing().ifPresent(Assumptions::abort);
        }
        Path logs = ChaosProcess.LOGS.resolve(scenario.name() + "-" + seed);

        List<ScenarioResult> results = List.of(bench.request(scenario.name(), ScenarioResult[].class));

        assumeTrue(results.getFirst().skipped().isEmpty(), results.getFirst().summary());
        List<String> clusters =
                scenario.layout().hasEveryTopology() ? List.of("/orders", "/billing", "/stock") : List.of("");
        assertThat(results)
                .map(ScenarioResult::scene)
                .isEqualTo(clusters.stream().map(scenario.name()::concat).toList());
        for (ScenarioResult result : results) {
            assertThat(result.broken())
                    .as("%s. The logs are in %s", result.summary(), logs)
                    .isEmpty();
            assertThat(result.figures().acknowledged())
                    .as("rows of %s", result.scene())
                    .isPositive();
        }
    }

    private static List<String> namesOf(List<Scenario> scenarios) {
        return scenarios.stream().map(Scenario::name).toList();
    }
}
