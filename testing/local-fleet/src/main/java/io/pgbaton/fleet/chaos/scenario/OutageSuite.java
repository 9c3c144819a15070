package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.process.OsUser;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/// Runs outage scenarios on one fleet, which is replaced only if it does not recover or a scenario needs an older
/// version.
public final class OutageSuite {

    /// Kafka clients log every failed connection to a lost broker. The reference keeps the level from being reset.
    private static final Logger KAFKA = Logger.getLogger("org.apache.kafka");

    private static final int BROKERS = 3;
    private static final int FAILOVER_SERVICES = 2;

    private final ConsoleOutput console;
    private final ChaosSuite.Options options;
    private final Optional<Path> olderVersion;
    private Optional<HostFleet> fleet = Optional.empty();

    /// `olderVersion` is the unpacked distribution that the rolling upgrade starts from.
    public OutageSuite(ConsoleOutput console, ChaosSuite.Options options, Optional<Path> olderVersion) {
        this.console = console;
        this.options = options;
        this.olderVersion = olderVersion;
        olderVersion.ifPresent(OutageSuite::requireDistribution);
    }

    /// Every scenario, in the order they run.
    public static List<OutageScenario> scenarios() {
        return Stream.of(
                        List.of(RollingUpgrade.SCENARIO, RollingUpgrade.WITH_CRASHES, VirtualIpScenario.SCENARIO),
                        ZoneScenarios.all(),
                        KafkaOutageScenarios.all(),
                        RecoveryScenarios.all())
                .flatMap(List::stream)
                .toList();
    }

    /// Runs each scenario once for each of its `seeds`, and reports every result immediately.
    public void run(
            List<OutageScenario> scenarios,
            Function<OutageScenario, List<Integer>> seeds,
            Consumer<ScenarioResult> listener) {
        if (scenarios.isEmpty()) {
            return;
        }
        KAFKA.setLevel(Level.OFF);
        boolean monitor = scenarios.stream().anyMatch(scenario -> scenario.needs() == OutageScenario.Needs.MONITOR);
        HostFleet.withHosts((network, root) -> {
            try {
                for (OutageScenario scenario : scenarios) {
                    boolean upgrade = scenario.needs() == OutageScenario.Needs.OLDER_VERSION;
                    if (upgrade && olderVersion.isEmpty()) {
                        listener.accept(ScenarioResult.skipped(
                                0, scenario.name(), scenario.title(), "it requires --upgrade-from"));
                        continue;
                    }
                    boolean virtualIp = scenario.needs() == OutageScenario.Needs.VIRTUAL_IP;
                    if (upgrade || virtualIp) {
                        closeFleet();
                    }
                    HostFleet.Shape shape = shape(
                            monitor && !upgrade,
                            upgrade ? olderVersion : Optional.empty(),
                            virtualIp ? VirtualIpScenario.install(root) : "");
                    for (int seed : seeds.apply(scenario)) {
                        HostFleet hosts = fleet.orElseGet(
                                () -> HostFleet.on(network, root.resolve("fleet"), shape, console.stderr()));
                        fleet = Optional.of(hosts);
                        runOnce(hosts, scenario, seed, listener);
                        if (upgrade || virtualIp || !hosts.isUsable()) {
                            closeFleet();
                        }
                    }
                }
            } finally {
                closeFleet();
            }
        });
    }

    private void runOnce(HostFleet hosts, OutageScenario scenario, int seed, Consumer<ScenarioResult> listener) {
        long begin = System.nanoTime();
        List<ScenarioResult> results;
        try (OutageRun run = new OutageRun(hosts, seed)) {
            results = run.run(scenario, options.shortened());
        }
        results.forEach(listener);
        console.stderr()
                .println(scenario.name() + " (seed " + seed + ") took " + OutageRun.millisSince(begin) / 1000 + " s");
        if (results.stream()
                .anyMatch(result -> !result.broken().isEmpty() || !result.late().isEmpty())) {
            options.logs().ifPresent(logs -> hosts.copyLogs(logs.resolve(scenario.name() + "-" + seed)));
        }
    }

    private HostFleet.Shape shape(boolean monitor, Optional<Path> version, String agentSettings) {
        return new HostFleet.Shape(
                // older failover services often fail to take over their partitions on three brokers
                version.isPresent() ? 1 : BROKERS,
                FAILOVER_SERVICES,
                Set.of(),
                agentSettings + options.agentSettings(),
                options.secured(),
                new HostFleet.Extras(true, monitor, version));
    }

    private void closeFleet() {
        fleet.ifPresent(HostFleet::close);
        fleet = Optional.empty();
    }

    private static void requireDistribution(Path directory) {
        OsUser user = OsUser.forServers();
        if (!user.canAccess(directory.resolve("bin").resolve("pgbaton-agent"))) {
            throw new FleetException("Cannot upgrade from " + directory + ": user " + user.name()
                    + " cannot run bin/pgbaton-agent there. Specify an unpacked distribution that this user can read.");
        }
    }
}
