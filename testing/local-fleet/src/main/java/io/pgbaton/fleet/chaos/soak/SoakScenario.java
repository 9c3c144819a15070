package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.FleetLayout;
import io.pgbaton.fleet.chaos.FleetNeed;
import io.pgbaton.fleet.chaos.FleetSpec;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.ScenarioRunner;
import io.pgbaton.fleet.hosts.Disk;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.Teardown;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Runs the soak as one chaos scenario on a filled database, and checks the history and the data afterward. The
/// [ScenarioRunner] detects two writable nodes.
public final class SoakScenario {

    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(30);

    /// A disk has this much space in addition to the data, its clone and the WAL of the initial load.
    private static final int WAL_MEGABYTES = 4096;

    private final SoakOptions options;
    private final Path logs;
    private final ConsoleOutput console;

    /// The schedule, the events and all log files are saved in `logs`.
    public SoakScenario(SoakOptions options, Path logs, ConsoleOutput console) {
        this.options = options;
        this.logs = logs;
        this.console = console;
    }

    public SoakReport run() {
        Disk.missing().ifPresent(reason -> {
            throw new FleetException("Cannot run the soak: " + reason);
        });
        try (Teardown teardown = Teardown.begin()) {
            return runWith(
                    new SoakBackup(teardown.register(TestDirectories.temporary("backup"), TestDirectories::delete)));
        }
    }

    private SoakReport runWith(SoakBackup backup) {
        // An older agent may not know clone_command.
        FleetSpec spec = FleetSpec.of(
                        true, options.oldAgent().isPresent() ? List.of() : backup.agentLines(options.postgres()))
                .withPostgres(
                        options.postgres(),
                        "shared_buffers = '128MB'",
                        "archive_mode = on",
                        "archive_command = '" + backup.archiveCommand() + "'")
                .withDisks(3L * options.megabytes() + WAL_MEGABYTES)
                .withFailoverLine(options.mode().failoverSetting());
        FleetLayout layout = options.oldAgent().isPresent() ? FleetLayout.MIXED_AGENTS : FleetLayout.STANDARD;
        try (HostFleet hosts = HostFleet.start(
                layout,
                Set.of(FleetNeed.DISKS),
                options.oldAgent().map(spec::upgradingFrom).orElse(spec),
                Optional.of(logs),
                console)) {
            backup.finishSetup();
            return hosts.asOperator(() -> runOn(hosts, backup));
        }
    }

    private SoakReport runOn(HostFleet hosts, SoakBackup backup) {
        PgbenchDatabase database = new PgbenchDatabase(hosts.fleet());
        database.fill(options.megabytes(), console);
        try (SoakEvents events = new SoakEvents(hosts.fleet(), database.cluster())) {
            SoakClients clients = new SoakClients(database);
            SoakScript script = new SoakScript(options, database, clients, events, backup, console);
            boolean passed = false;
            try {
                ScenarioResult result;
                try (clients) {
                    clients.start(hosts.client());
                    result = ScenarioRunner.runOn(hosts, scenario(script));
                }
                List<String> violations = new ArrayList<>(result.broken());
                SoakReport.Operations operations = check(database, clients, events, violations);
                passed = violations.isEmpty();
                return new SoakReport(
                        options.command(),
                        script.injected(),
                        operations,
                        result.figures().handovers(),
                        violations);
            } finally {
                save("schedule", script.journal(), !passed);
                save("events", events.lines(), !passed);
            }
        }
    }

    private Scenario scenario(SoakScript script) {
        Expectation.Loss loss = options.mode() == SoakMode.STRICT ? Expectation.Loss.NONE : Expectation.Loss.UNRECEIVED;
        return new Scenario(0, "soak", "overlapping faults on a busy database", Expectation.anyPrimary(loss), script);
    }

    private SoakReport.Operations check(
            PgbenchDatabase database, SoakClients clients, SoakEvents events, List<String> violations) {
        long begin = System.nanoTime();
        SoakHistory history = clients.history();
        Integer lost = null;
        try {
            NodePlan primary = database.fleet().servers().requirePrimary(database.cluster());
            Set<Long> surviving = clients.valuesOn(primary);
            lost = history.lost(surviving).size();
            // An agent reports discarded WAL shortly after its server starts to stream.
            Deadline.in(REPORT_TIMEOUT)
                    .pollingEvery(Duration.ofSeconds(1))
                    .await(() -> history.unreported(surviving, events.reportedLosses())
                            .isEmpty());
            violations.addAll(history.violations(options.mode(), surviving, events.reportedLosses()));
            violations.addAll(new ReplicaAudit(database).violations(primary));
            console.done("final checks ran", (System.nanoTime() - begin) / 1_000_000);
        } catch (FleetException e) {
            violations.add("the final checks did not complete: " + e.getMessage());
        }
        return new SoakReport.Operations(
                history.count(SoakHistory.Result.ACKNOWLEDGED),
                history.count(SoakHistory.Result.FAILED),
                history.count(SoakHistory.Result.UNKNOWN),
                lost,
                history.reads().size());
    }

    private void save(String name, List<String> lines, boolean print) {
        if (print) {
            console.title("The " + name + " of seed " + options.seed());
            lines.forEach(console::println);
        }
        Path file = TestDirectories.create(logs).resolve(name + ".log");
        try {
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to write " + file, e);
        }
    }
}
