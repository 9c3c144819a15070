package io.pgbaton.fleet.compare;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.chaos.FleetLayout;
import io.pgbaton.fleet.chaos.FleetSpec;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.client.ClientSetup;
import io.pgbaton.fleet.client.HikariSession;
import io.pgbaton.fleet.client.SqlSession;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;

/// Runs the [FaultSeries] with each contender in turn, on the same hosts.
public record Comparison(Set<Contender> contenders, int rounds, int megabytes, ConsoleOutput console) {

    /// Without it, JDBC waits for a lost host until the kernel gives up. It equals libpq's `tcp_user_timeout`.
    private static final String SOCKET_TIMEOUT_SECONDS = "3";

    /// The idle time before the memory is measured.
    private static final Duration SETTLE = Duration.ofSeconds(15);

    public enum Contender {
        PGBATON,
        PATRONI,
        PATRONI_FASTEST
    }

    public record Result(List<ComparedOutage> outages, List<ManagerMemory> memory) {}

    public Result run(Optional<Path> logs) {
        FleetSpec spec = PgbenchDatabase.tuned(FleetSpec.of(true, List.of()));
        try (HostFleet hosts = HostFleet.start(FleetLayout.STANDARD, Set.of(), spec, logs, console)) {
            return hosts.asOperator(() -> runOn(hosts, spec));
        }
    }

    private Result runOn(HostFleet hosts, FleetSpec spec) {
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        PgbenchDatabase database = new PgbenchDatabase(hosts.fleet());
        ClientSetup setup = new ClientSetup(hosts.fleet());
        Map<String, Supplier<SqlSession>> clients = commonClients(setup);
        if (contenders.contains(Contender.PGBATON)) {
            Manager pgbaton = PgbatonManager.withPooler(hosts.fleet());
            database.fill(megabytes, console);
            measure(hosts, pgbaton, clients, result);
        }
        if (contenders.contains(Contender.PATRONI) || contenders.contains(Contender.PATRONI_FASTEST)) {
            PatroniManager patroni = PatroniManager.replacing(hosts.fleet(), spec.postgresLines());
            database.fill(megabytes, console);
            if (contenders.contains(Contender.PATRONI)) {
                measure(hosts, patroni, clients, result);
            }
            if (contenders.contains(Contender.PATRONI_FASTEST)) {
                patroni.useFastestSettings();
                measure(hosts, patroni, clients, result);
            }
        }
        return result;
    }

    /// Patroni's manual has no connection strings, so both managers get the ones that pgbaton prints.
    private static Map<String, Supplier<SqlSession>> commonClients(ClientSetup setup) {
        String libpq = setup.connectInfo("libpq");
        String jdbc = setup.connectInfo("jdbc");
        Properties login = setup.fleet().login().postgres(Secrets.APP);
        login.setProperty("socketTimeout", SOCKET_TIMEOUT_SECONDS);
        Map<String, Supplier<SqlSession>> clients = new LinkedHashMap<>();
        clients.put("libpq", () -> setup.libpq(libpq));
        clients.put("HikariCP", () -> new HikariSession(jdbc, login));
        clients.put("HAProxy", () -> setup.libpq(ClientSetup.HAPROXY));
        return clients;
    }

    private void measure(HostFleet hosts, Manager manager, Map<String, Supplier<SqlSession>> common, Result result) {
        Map<String, Supplier<SqlSession>> clients = new LinkedHashMap<>(common);
        manager.pooler()
                .ifPresent(address -> clients.put("PgBouncer", () -> new ClientSetup(hosts.fleet()).libpq(address)));
        Deadline.in(SETTLE).await(() -> false);
        result.memory()
                .add(ManagerMemory.of(
                        manager.name(), hosts.host(hosts.fleet().plan().nodes().getFirst())));
        result.outages().addAll(new FaultSeries(hosts, manager, clients).run(rounds, console));
    }
}
