package io.pgbaton.fleet.compare;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.chaos.PgbenchLoad;
import io.pgbaton.fleet.client.Application;
import io.pgbaton.fleet.client.ClientSetup;
import io.pgbaton.fleet.client.SqlSession;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.client.WriteGap;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Injects each fault under pgbench, while all clients write. Every fault hits the first node, which is the worst
/// case for a host list.
final class FaultSeries {

    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final HostFleet hosts;
    private final Fleet fleet;
    private final Manager manager;
    private final Map<String, Supplier<SqlSession>> clients;
    private final PgbenchDatabase database;
    private final ClusterPlan cluster;
    private final ServerClient servers;
    private final NodePlan first;

    private enum Fault {
        SWITCHOVER,
        CRASH,
        HOST_LOSS;

        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    FaultSeries(HostFleet hosts, Manager manager, Map<String, Supplier<SqlSession>> clients) {
        this.hosts = hosts;
        this.fleet = hosts.fleet();
        this.manager = manager;
        this.clients = clients;
        this.database = new PgbenchDatabase(fleet);
        this.cluster = database.cluster();
        this.servers = new ServerClient(fleet.login(), Duration.ofSeconds(2));
        this.first = cluster.nodes().getFirst();
    }

    List<ComparedOutage> run(int rounds, ConsoleOutput console) {
        Map<List<String>, ComparedOutage> outages = new LinkedHashMap<>();
        ProcessId haproxy = new ClientSetup(fleet).startHaproxy(manager.haproxy());
        try {
            for (int round = 1; round <= rounds; round++) {
                for (Fault fault : Fault.values()) {
                    measure(fault).forEach((client, sample) -> {
                        console.println(manager.name() + ", " + fault.label() + ", " + client + ": " + sample);
                        outages.computeIfAbsent(
                                        List.of(fault.label(), client),
                                        _ -> new ComparedOutage(
                                                manager.name(), fault.label(), client, new ArrayList<>()))
                                .samples()
                                .add(sample);
                    });
                    switchBack();
                }
            }
        } finally {
            haproxy.send(Signal.KILL);
        }
        return List.copyOf(outages.values());
    }

    private Map<String, ComparedOutage.Sample> measure(Fault fault) {
        manager.awaitReady();
        Map<String, Application> applications = new LinkedHashMap<>();
        PgbenchLoad load = new PgbenchLoad(hosts);
        try {
            clients.forEach((name, sessions) ->
                    applications.put(name, Application.start(cluster, servers, table(name), hosts.client(), sessions)));
            awaitWrites(applications, System.nanoTime());
            load.restartOn(first);
            Deadline.in(WARM_UP).await(() -> false);
            Map<String, Integer> earlierErrors = new LinkedHashMap<>();
            applications.forEach((name, application) ->
                    earlierErrors.put(name, application.errors().size()));

            long begin = System.nanoTime();
            long down = inject(fault);
            await("a new primary", () -> applications.values().stream().anyMatch(one -> one.hasWrittenSince(down)));
            // Looking for the primary takes CPU time and, with a lost host, a timeout.
            NodePlan primary = fleet.servers().requirePrimary(cluster);
            load.restartOn(primary);
            awaitWrites(applications, down);
            long resumed = System.nanoTime();
            if (fault == Fault.HOST_LOSS) {
                hosts.network().powerOn(hosts.host(first));
                manager.boot(first);
            }
            awaitWhole(primary);
            long whole = (System.nanoTime() - begin) / 1_000_000;

            load.close();
            applications.values().forEach(Application::close);
            Map<String, ComparedOutage.Sample> samples = new LinkedHashMap<>();
            applications.forEach((name, application) -> samples.put(
                    name,
                    new ComparedOutage.Sample(
                            WriteGap.longest(application.log(), begin, resumed)
                                    .orElseThrow()
                                    .millis(),
                            application.errors().size() - earlierErrors.getOrDefault(name, 0),
                            application.readOnlyErrors(),
                            SurvivingRows.on(primary, servers, table(name))
                                    .lost(application.log())
                                    .size(),
                            whole)));
            return samples;
        } finally {
            load.close();
            applications.values().forEach(Application::close);
        }
    }

    /// Returns a time after the last commit of the old server.
    private long inject(Fault fault) {
        List<ProcessId> sessions = fleet.data(first).processes().withTitle(": app app ").stream()
                .flatMap(pid -> ProcessId.of(pid).stream())
                .toList();
        switch (fault) {
            case SWITCHOVER -> manager.switchOver(first, cluster.nodes().get(1));
            case CRASH -> fleet.host(first).kill(FaultTarget.POSTMASTER);
            case HOST_LOSS -> hosts.network().powerOff(hosts.host(first));
        }
        await(
                "the sessions on " + first.name() + " to end",
                () -> sessions.stream().noneMatch(ProcessId::isAlive));
        return System.nanoTime();
    }

    private void switchBack() {
        NodePlan primary = servers.requirePrimary(cluster);
        database.awaitReplay(primary);
        if (!primary.equals(first)) {
            manager.awaitReady();
            manager.switchOver(primary, first);
            awaitWhole(first);
        }
    }

    private void awaitWrites(Map<String, Application> applications, long since) {
        applications.forEach(
                (name, application) -> await("writes of the client " + name, () -> application.hasWrittenSince(since)));
    }

    private void awaitWhole(NodePlan primary) {
        await(
                "both standbys to stream from " + primary.name(),
                Duration.ofMillis(500),
                () -> servers.snapshot(primary)
                        .filter(server -> server.isPrimary()
                                && server.attached() == cluster.nodes().size() - 1)
                        .isPresent());
    }

    private static String table(String client) {
        return "writes_" + client.toLowerCase(Locale.ROOT);
    }

    private void await(String what, BooleanSupplier condition) {
        await(what, Duration.ofMillis(20), condition);
    }

    private void await(String what, Duration interval, BooleanSupplier condition) {
        if (!Deadline.in(TIMEOUT).pollingEvery(interval).await(condition)) {
            throw new FleetException(
                    manager.name() + ": timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what);
        }
    }
}
