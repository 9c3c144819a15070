package io.pgbaton.fleet.chaos.hostile;

import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.ask.FailoverApi;
import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.ClientWatch;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.folder.FleetFolder;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.process.Folders;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.run.BringUp;
import io.pgbaton.fleet.run.BringUpOptions;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.TakeDown;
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
public final class HostileSuite {

    /// Silenced, because the attackers' client errors are expected. A strong reference, because a logger that is
    /// garbage-collected loses its level.
    private static final Logger KAFKA = Logger.getLogger("org.apache.kafka");

    private static final int STANDBYS = 2;
    private static final Duration CONNECT_PATIENCE = Duration.ofMillis(200);
    private static final Duration SWITCHOVER_PATIENCE = Duration.ofSeconds(60);

    private final ConsoleOutput terminal;
    private final boolean shortened;
    private final List<String> agentSettings;
    private final Optional<Path> logs;

    /// Creates the suite. `shortened` shortens idle waits, and `agentSettings` are added to every agent's
    /// configuration. If a scenario fails or misses a time target, all log files are copied to `logs`.
    public HostileSuite(ConsoleOutput terminal, boolean shortened, List<String> agentSettings, Optional<Path> logs) {
        this.terminal = terminal;
        this.shortened = shortened;
        this.agentSettings = List.copyOf(agentSettings);
        this.logs = logs;
    }

    /// Returns all scenarios in execution order.
    public static List<HostileScene> scenes() {
        return Stream.of(HostileBus.scenes(), RotationScenes.all())
                .flatMap(List::stream)
                .toList();
    }

    /// Runs the scenarios and passes each result to `listener`.
    public void play(List<HostileScene> scenes, Consumer<ScenarioResult> audience) {
        if (scenes.isEmpty()) {
            return;
        }
        KAFKA.setLevel(Level.OFF);
        Path root = Folders.temporary("hostile");
        FleetFolder folder = new FleetFolder(root.resolve("fleet"));
        Thread cleanup = new Thread(() -> clear(folder, root), "hostile-cleanup");
        try {
            Fleet fleet = BringUp.run(
                    folder,
                    FleetPlan.of(FreePort.nextThousand(), 1, 1, STANDBYS),
                    BringUpOptions.USUAL.withAgents(agentSettings),
                    terminal.aside());
            Runtime.getRuntime().addShutdownHook(cleanup);
            haveAPast(fleet);
            for (HostileScene scene : scenes) {
                ScenarioResult outcome = play(scene, fleet);
                audience.accept(outcome);
                if (!outcome.broken().isEmpty() || !outcome.late().isEmpty()) {
                    logs.ifPresent(kept -> fleet.keepLogs(kept.resolve(scene.name())));
                }
            }
            Runtime.getRuntime().removeShutdownHook(cleanup);
        } finally {
            clear(folder, root);
        }
    }

    private static void clear(FleetFolder folder, Path root) {
        if (folder.state().toFile().exists()) {
            TakeDown.of(folder).atOnce();
        }
        Folders.delete(root);
    }

    /// Produces a promotion, a fence and operator requests that can be replayed.
    private static void haveAPast(Fleet fleet) {
        String cluster = fleet.plan().clusters().getFirst().name();
        FailoverApi failover = new FailoverApi(fleet.login());
        failover.ask(cluster, new Request.Pause("to be replayed", null));
        failover.switchOver(cluster, SWITCHOVER_PATIENCE);
        failover.ask(cluster, new Request.Resume());
        failover.rearm(fleet.plan().clusters().getFirst());
    }

    private ScenarioResult play(HostileScene scene, Fleet fleet) {
        ClusterPlan cluster = fleet.plan().clusters().getFirst();

        try (ClientWatch clients = ClientWatch.start(fleet, cluster, CONNECT_PATIENCE, ClientWatch.HERE)) {
            AttackedFleet attacked = new AttackedFleet(fleet, clients.writer(), shortened);
            attacked.awaitWhole();
            long backMillis = 0;
            try {
                scene.script().play(attacked);
                long begin = System.nanoTime();
                cluster.nodes().forEach(node -> fleet.host(node).start());
                attacked.awaitWhole();
                backMillis = (System.nanoTime() - begin) / 1_000_000;
            } catch (FleetException e) {
                attacked.expect(false, String.valueOf(e.getMessage()));
            }
            ClientImpact figures = clients.impact(backMillis);
            List<String> broken = new ArrayList<>(attacked.wrong());
            broken.addAll(scene.expectation().broken(figures));
            return new ScenarioResult(
                    HostileScene.NUMBER,
                    scene.name(),
                    scene.title(),
                    figures,
                    attacked.notes(),
                    broken,
                    scene.expectation().late(figures),
                    "");
        }
    }
}
