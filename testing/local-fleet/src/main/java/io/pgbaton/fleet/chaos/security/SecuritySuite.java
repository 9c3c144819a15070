package io.pgbaton.fleet.chaos.security;

import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.ClientObserver;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetLauncher;
import io.pgbaton.fleet.run.FleetShutdown;
import io.pgbaton.fleet.run.LaunchOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/// Runs the security scenarios in sequence on one secured fleet on the local host. The fleet includes the monitor,
/// the notifier and the history database, so that forged content can be detected there. Does not require root.
public final class SecuritySuite {

    /// Silenced, because the attackers' client errors are expected. A strong reference, because a logger that is
    /// garbage-collected loses its level.
    private static final Logger KAFKA = Logger.getLogger("org.apache.kafka");

    private static final int STANDBYS = 2;
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(200);
    private static final Duration SWITCHOVER_TIMEOUT = Duration.ofSeconds(60);

    private final ConsoleOutput console;
    private final boolean shortened;
    private final List<String> agentSettings;
    private final Optional<Path> logs;

    /// Creates the suite. `shortened` shortens idle waits, and `agentSettings` are added to every agent's
    /// configuration. If a scenario fails or misses a time target, all log files are copied to `logs`.
    public SecuritySuite(ConsoleOutput console, boolean shortened, List<String> agentSettings, Optional<Path> logs) {
        this.console = console;
        this.shortened = shortened;
        this.agentSettings = List.copyOf(agentSettings);
        this.logs = logs;
    }

    /// Returns all scenarios in execution order.
    public static List<SecurityScenario> scenarios() {
        return Stream.of(ForgeryScenarios.scenarios(), RotationScenarios.all())
                .flatMap(List::stream)
                .toList();
    }

    /// Runs the scenarios and passes each result to `listener`.
    public void run(List<SecurityScenario> scenarios, Consumer<ScenarioResult> listener) {
        if (scenarios.isEmpty()) {
            return;
        }
        KAFKA.setLevel(Level.OFF);
        Path root = TestDirectories.temporary("hostile");
        FleetDirectory folder = new FleetDirectory(root.resolve("fleet"));
        Thread cleanup = new Thread(() -> clear(folder, root), "hostile-cleanup");
        try {
            Fleet fleet = FleetLauncher.run(
                    folder,
                    FleetPlan.of(FreePort.nextFleetRange(), 1, 1, STANDBYS),
                    LaunchOptions.DEFAULT.withAgentSettings(agentSettings),
                    console.stderr());
            Runtime.getRuntime().addShutdownHook(cleanup);
            createHistory(fleet);
            for (SecurityScenario scenario : scenarios) {
                ScenarioResult outcome = run(scenario, fleet);
                listener.accept(outcome);
                if (!outcome.broken().isEmpty() || !outcome.late().isEmpty()) {
                    logs.ifPresent(directory -> fleet.copyLogs(directory.resolve(scenario.name())));
                }
            }
            Runtime.getRuntime().removeShutdownHook(cleanup);
        } finally {
            clear(folder, root);
        }
    }

    private static void clear(FleetDirectory folder, Path root) {
        if (folder.state().toFile().exists()) {
            FleetShutdown.of(folder).killAll();
        }
        TestDirectories.delete(root);
    }

    /// Produces a promotion, a fence and operator requests that can be replayed.
    private static void createHistory(Fleet fleet) {
        String cluster = fleet.plan().clusters().getFirst().name();
        FailoverApi failover = new FailoverApi(fleet.login());
        failover.submit(cluster, new Request.Pause("to be replayed", null));
        failover.switchOver(cluster, SWITCHOVER_TIMEOUT);
        failover.submit(cluster, new Request.Resume());
        failover.rearm(fleet.plan().clusters().getFirst());
    }

    private ScenarioResult run(SecurityScenario scenario, Fleet fleet) {
        ClusterPlan cluster = fleet.plan().clusters().getFirst();

        try (ClientObserver clients = ClientObserver.start(fleet, cluster, CONNECT_TIMEOUT, ClientObserver.LOCAL)) {
            SecurityTestbed testbed = new SecurityTestbed(fleet, clients.writer(), shortened);
            testbed.awaitHealthy();
            long recoveryMillis = 0;
            try {
                scenario.script().run(testbed);
                long begin = System.nanoTime();
                cluster.nodes().forEach(node -> fleet.host(node).start());
                testbed.awaitHealthy();
                recoveryMillis = (System.nanoTime() - begin) / 1_000_000;
            } catch (FleetException e) {
                testbed.expect(false, String.valueOf(e.getMessage()));
            }
            ClientImpact impact = clients.impact(recoveryMillis);
            List<String> broken = new ArrayList<>(testbed.failures());
            broken.addAll(scenario.expectation().broken(impact));
            return new ScenarioResult(
                    SecurityScenario.NUMBER,
                    scenario.name(),
                    scenario.title(),
                    impact,
                    testbed.notes(),
                    broken,
                    scenario.expectation().late(impact),
                    "");
        }
    }
}
