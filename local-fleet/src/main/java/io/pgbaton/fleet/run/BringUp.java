package io.pgbaton.fleet.run;

import io.pgbaton.authority.kafka.KafkaRights;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.SandboxAuthority;
import io.pgbaton.fleet.folder.FleetFolder;
import io.pgbaton.fleet.folder.Secrets;
import io.pgbaton.fleet.folder.StateFile;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.SandboxDataDirectory;
import io.pgbaton.fleet.process.Folders;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.programs.AgentConfTemplate;
import io.pgbaton.fleet.programs.CliWrapper;
import io.pgbaton.fleet.programs.FleetPrograms;
import io.pgbaton.fleet.programs.Installation;
import io.pgbaton.fleet.programs.PostgresConf;
import io.pgbaton.fleet.programs.ServiceConf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;

/// Starts a fleet in an empty directory and waits until its standbys are streaming. Independent components start
/// concurrently. On a small machine, the critical path is: broker, failover service, initial primaries, standbys.
public final class BringUp {

    private final Fleet fleet;
    private final FleetPrograms programs;
    private final ConsoleOutput terminal;
    private final StartupWatch watch;

    private BringUp(Fleet fleet, FleetPrograms programs, ConsoleOutput terminal) {
        this.fleet = fleet;
        this.programs = programs;
        this.terminal = terminal;
        this.watch = new StartupWatch(fleet, programs);
    }

    /// Runs the preflight checks and starts the fleet. If startup fails or is interrupted, all started processes
    /// are stopped, and the files are kept for diagnosis.
    public static Fleet run(FleetFolder folder, FleetPlan plan, ConsoleOutput terminal) {
        return run(folder, plan, BringUpOptions.USUAL, terminal);
    }

    /// Starts the fleet with custom options, such as simulated hosts or fewer services.
    public static Fleet run(FleetFolder folder, FleetPlan plan, BringUpOptions options, ConsoleOutput terminal) {
        PostgresBinaries.find();
        return run(folder, new Extent(plan, plan.ports(), BringUp::everything), options, terminal);
    }

    /// Starts only a broker, for manually started services and agents. It is stopped in the same way as a fleet.
    public static Fleet broker(FleetFolder folder, int basePort, ConsoleOutput terminal) {
        FleetPlan plan = FleetPlan.broker(basePort);
        return run(folder, new Extent(plan, plan.busPorts(), BringUp::busAlone), BringUpOptions.USUAL, terminal);
    }

    /// The part of `plan` to start, and the ports that it needs.
    private record Extent(FleetPlan plan, Map<Integer, String> ports, Consumer<BringUp> work) {}

    private static Fleet run(FleetFolder folder, Extent extent, BringUpOptions options, ConsoleOutput terminal) {
        FleetPlan plan = extent.plan();
        Installation installation = Installation.find();
        long begin = System.nanoTime();
        if (installation.cache()) {
            terminal.done("ahead-of-time caches built", since(begin));
        }
        OsUser user = OsUser.forServers();
        Preflight.makeRoom(folder);
        Preflight.requirePorts(extent.ports(), plan);
        Folders.create(folder.root());
        Preflight.requireSpace(plan, folder.root());
        Fleet fleet = new Fleet(folder, plan, Secrets.make(), user, options);
        fleet.state().write(StateFile.fresh(plan));
        Thread cleanup = new Thread(() -> TakeDown.of(folder).atOnce(), "cleanup");
        Runtime.getRuntime().addShutdownHook(cleanup);
        options.groundwork().accept(folder);
        fleet.secrets().write(folder);
        extent.work().accept(new BringUp(fleet, fleet.programs(), terminal));
        fleet.state().change(state -> state.completed());
        Runtime.getRuntime().removeShutdownHook(cleanup);
        return fleet;
    }

    private void busAlone() {
        Folders.create(fleet.folder().broker(1));
        fleet.user().own(fleet.folder().root());
        startBrokers();
        bus();
    }

    private void everything() {
        long begin = System.nanoTime();
        configure();
        startBrokers();
        // Use platform threads, because a thread inherits the network namespace of the thread that creates it.
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            List<CompletableFuture<?>> all = new ArrayList<>();
            CompletableFuture<?> certificates = CompletableFuture.runAsync(this::certificates, threads);
            CompletableFuture<?> bus = certificates.thenRunAsync(this::bus, threads);
            CompletableFuture<?> failover = bus.thenRunAsync(this::failover, threads);
            for (ClusterPlan cluster : fleet.plan().clusters()) {
                CompletableFuture<?> ready = bus.thenRunAsync(() -> firstPrimary(cluster), threads);
                all.add(CompletableFuture.allOf(ready, failover)
                        .thenRunAsync(() -> watch.becomeWhole(cluster, terminal), threads));
            }
            if (fleet.options().readers() != BringUpOptions.Readers.NONE) {
                CompletableFuture<?> history = certificates.thenRunAsync(this::history, threads);
                all.add(CompletableFuture.allOf(failover, history).thenRunAsync(this::readers, threads));
            }
            CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof FleetException fleetException ? fleetException : e;
        }
        if (fleet.options().readers() != BringUpOptions.Readers.NONE) {
            watch.monitorSeesAll();
        }
        terminal.done("the fleet is up", (System.nanoTime() - begin) / 1_000_000);
    }

    private void configure() {
        FleetFolder folder = fleet.folder();
        PostgresBinaries binaries = PostgresBinaries.find();
        AgentConfTemplate agents = new AgentConfTemplate(fleet.plan(), folder, binaries);
        ServiceConf services = new ServiceConf(fleet.plan(), folder);
        for (NodePlan node : fleet.plan().members()) {
            write(folder.agentConf(node), agents.of(node) + fleet.options().agentSettings());
        }
        for (ServiceInstance service : fleet.plan().instances()) {
            String more =
                    service.service() == ServiceKind.FAILOVER ? fleet.options().failoverSettings() : "";
            write(folder.configuration(service), services.of(service) + more);
        }
        write(folder.subscriptions(), services.subscriptions());
        Folders.create(folder.inbox());
        Folders.create(folder.history());
        for (int broker = 1; broker <= fleet.plan().brokers(); broker++) {
            Folders.create(folder.broker(broker));
        }
        Folders.create(folder.security());
        CliWrapper.write(folder, fleet.plan(), programs.installation());
        fleet.user().own(folder.root());
    }

    /// Starts the brokers early. They wait for their certificates after loading their classes.
    private void startBrokers() {
        for (int broker = 1; broker <= fleet.plan().brokers(); broker++) {
            fleet.start(Fleet.brokerName(broker), programs.broker(broker));
        }
    }

    private void certificates() {
        if (fleet.plan().secured()) {
            SandboxAuthority.make(fleet.plan(), fleet.folder());
            fleet.user().own(fleet.folder().security());
        }
    }

    private void bus() {
        long begin = System.nanoTime();
        grantRights();
        terminal.done("Kafka on " + fleet.plan().bootstrapServers(), since(begin));
    }

    /// Creates the admin client before the brokers are ready, so that its startup overlaps with theirs.
    private void grantRights() {
        if (!fleet.plan().secured()) {
            watch.brokers();
            return;
        }
        try (Admin administrator = Admin.create(fleet.login().kafka())) {
            watch.brokers();
            KafkaRights.apply(administrator);
        } catch (ExecutionException | TimeoutException e) {
            throw new FleetException("Failed to create the fleet's Kafka ACLs: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted while creating Kafka ACLs", e);
        }
    }

    private void history() {
        long begin = System.nanoTime();
        SandboxDataDirectory data = fleet.historyData();
        initialise(data);
        data.start(fleet.plan().historyPort(), fleet.folder().history().resolve("postgres.log"));
        watch.createHistoryDatabase();
        terminal.done(
                "history PostgreSQL on " + fleet.plan().history().host() + ":"
                        + fleet.plan().historyPort(),
                since(begin));
    }

    private void failover() {
        long begin = System.nanoTime();
        List<ServiceInstance> services = fleet.plan().failovers();
        services.forEach(service -> fleet.start(service.name(), programs.service(service)));
        services.forEach(watch::service);
        String where =
                services.stream().map(service -> service.url(fleet.plan())).collect(Collectors.joining(", "));
        terminal.done("failover service on " + where, since(begin));
    }

    private void firstPrimary(ClusterPlan cluster) {
        initialise(fleet.data(cluster.firstPrimary()));
        cluster.members().forEach(node -> fleet.host(node).start(programs));
    }

    private void readers() {
        long begin = System.nanoTime();
        boolean all = fleet.options().readers() == BringUpOptions.Readers.ALL;
        List<ServiceInstance> readers = new ArrayList<>(List.of(ServiceInstance.first(ServiceKind.MONITOR)));
        if (all) {
            fleet.start(Fleet.SINKS, programs.sinks());
            readers.add(ServiceInstance.first(ServiceKind.NOTIFIER));
        }
        readers.forEach(service -> fleet.start(service.name(), programs.service(service)));
        readers.forEach(watch::service);
        if (all) {
            watch.sinks();
        }
        terminal.done(all ? "monitor, notifier and sinks" : "monitor", since(begin));
    }

    private void initialise(SandboxDataDirectory data) {
        data.initdb(
                new SandboxDataDirectory.Superuser(
                        Secrets.SUPERUSER, fleet.folder().passwordFile()),
                PostgresConf.settings(fleet.plan()),
                PostgresConf.access(fleet.plan()));
    }

    private static long since(long begin) {
        return (System.nanoTime() - begin) / 1_000_000;
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file, e);
        }
    }
}
