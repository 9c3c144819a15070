package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs rounds of the schedule until enough faults are injected. Stops at the first round with a violation.
final class SoakScript implements Scenario.Script {

    private static final Duration RECOVERY_TIMEOUT_PER_GIGABYTE = Duration.ofMinutes(2);

    private final SoakOptions options;
    private final PgbenchDatabase database;
    private final FailoverApi failover;
    private final SoakClients clients;
    private final SoakDryRuns dryRuns;
    private final SoakEvents events;
    private final SoakBackup backup;
    private final ConsoleOutput console;
    private final List<String> journal = new ArrayList<>();
    private int rounds;
    private int faults;
    private int commands;
    private int clones;

    SoakScript(
            SoakOptions options,
            PgbenchDatabase database,
            SoakClients clients,
            SoakEvents events,
            SoakBackup backup,
            ConsoleOutput console) {
        this.options = options;
        this.database = database;
        this.failover = new FailoverApi(database.fleet().login());
        this.clients = clients;
        this.events = events;
        this.backup = backup;
        this.console = console;
        this.dryRuns = new SoakDryRuns(failover, database, this::log);
    }

    @Override
    public void run(Testbed testbed) {
        SoakSchedule schedule = new SoakSchedule(options.seed());
        awaitWhole();
        List<String> versions = failover.view(testbed.name()).members().stream()
                .map(member -> member.profile().software().agent())
                .distinct()
                .toList();
        log("agent versions: " + String.join(", ", versions));
        testbed.check(options.oldAgent().isEmpty() || versions.size() > 1, "--old-agent has the current version");
        while (faults < options.faults()) {
            failover.rearm(database.cluster());
            run(schedule.next(), testbed);
        }
    }

    SoakReport.Injected injected() {
        return new SoakReport.Injected(rounds, faults, commands, clones, dryRuns.result());
    }

    /// Returns the schedule as it ran, with times and node names.
    List<String> journal() {
        return journal;
    }

    private void run(SoakSchedule.Round round, Testbed testbed) {
        if (options.mode() != SoakMode.ASYNC && round.theme() == SoakSchedule.Theme.CONFIRMING_STANDBY_RESTARTS) {
            testbed.poll(
                    "both standbys to be synchronous",
                    () -> database.query(
                                            testbed.currentPrimary(),
                                            "SELECT pid FROM pg_stat_replication WHERE sync_state = 'quorum'")
                                    .size()
                            == 2);
        }
        Instant start = Instant.now();
        NodePlan primary = testbed.currentPrimary();
        SoakDisks disks = new SoakDisks(testbed.hosts());
        Map<NodePlan, List<Object>> directories = new HashMap<>();
        database.cluster()
                .nodes()
                .forEach(node -> directories.put(node, disks.identity(node).orElseThrow()));
        rounds++;
        log("round " + rounds + ", " + round.title());
        SoakInjector injector = new SoakInjector(testbed, dryRuns, clients, backup, primary);
        try (injector) {
            round.steps().forEach(step -> perform(step, injector));
        }
        log("  all faults ended");
        awaitWhole();
        testbed.poll("Kafka to accept requests", this::acceptsRequests);
        dryRuns.compareRound();
        awaitWhole();
        injector.resetSettings();
        dryRuns.compareWithoutFaults(rounds, testbed.currentPrimary());
        awaitWhole();
        List<SoakHistory.Append> lost = clients.history().lost(clients.valuesOn(testbed.currentPrimary()));
        log("  whole with primary " + clients.latestPrimary().name() + "; " + faults + " of " + options.faults()
                + " faults, " + lost.size() + " acknowledged values lost so far");
        if (lost.stream().anyMatch(options.mode()::protects)) {
            throw new FleetException("round " + rounds + " lost acknowledged values");
        }
        for (NodePlan node : database.cluster().nodes()) {
            if (!disks.identity(node).orElseThrow().equals(directories.get(node))) {
                clones++;
                log("  " + node.name() + " was cloned");
                if (!node.equals(primary)
                        && !events.wasPromoted(node, start)
                        && !injector.expectedClones().contains(node)) {
                    throw new FleetException("the healthy standby " + node.name() + " was cloned in round " + rounds);
                }
            }
        }
    }

    private void perform(SoakStep step, SoakInjector injector) {
        NodePlan node = injector.nodeOf(step);
        log("  " + step + (step.target() == SoakStep.Target.CLUSTER ? "" : ": " + node.name()));
        try {
            injector.perform(step, node);
            switch (step.action().category()) {
                case FAULT -> faults++;
                case COMMAND -> commands++;
                case SUPPORT -> {}
            }
        } catch (FleetException e) {
            log("    not counted: " + e.getMessage());
        }
    }

    /// A halt is justified only while a node is missing. Every node is back with its disk, so none may remain.
    private void awaitWhole() {
        Duration timeout = RECOVERY_TIMEOUT_PER_GIGABYTE.multipliedBy(Math.ceilDiv(options.megabytes(), 1024));
        if (!Deadline.in(timeout)
                .pollingEvery(Duration.ofMillis(500))
                .await(() -> isWhole() && loadProgresses() && isWhole())) {
            throw new FleetException("the cluster is not whole " + timeout.toSeconds() + " s after the faults of round "
                    + rounds + " ended; its phase is "
                    + failover.view(database.cluster().name()).phase());
        }
    }

    /// The servers can recover before Kafka does, and the service stays ready during a short outage.
    private boolean acceptsRequests() {
        try {
            failover.submit(database.cluster().name(), new Request.Acknowledge());
            return true;
        } catch (FleetException _) {
            return false;
        }
    }

    private boolean loadProgresses() {
        long before = clients.batches();
        return Deadline.in(Duration.ofSeconds(5)).await(() -> clients.batches() > before + 1);
    }

    /// Queries the standbys too, because a primary still lists a standby whose host has lost power.
    private boolean isWhole() {
        ServerClient servers = database.fleet().servers();
        NodePlan primary = clients.latestPrimary();
        List<NodePlan> standbys = database.standbysOf(primary);
        return failover.isArmed(database.cluster())
                && servers.snapshot(primary)
                        .filter(server -> server.isPrimary() && server.attached() >= standbys.size())
                        .isPresent()
                && standbys.stream()
                        .allMatch(node -> servers.snapshot(node)
                                .filter(ServerSnapshot::receiving)
                                .isPresent());
    }

    private void log(String text) {
        String line = Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + text;
        journal.add(line);
        console.println(line);
    }
}
