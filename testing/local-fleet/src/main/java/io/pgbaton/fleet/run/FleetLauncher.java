package io.pgbaton.fleet.run;

import io.pgbaton.authority.kafka.KafkaAcls;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.SandboxCa;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.plan.StateFile;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.SandboxDataDirectory;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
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
public final class FleetLauncher {

    private final Fleet fleet;
    private final FleetPrograms programs;
    private final ConsoleOutput console;
    private final StartupWatch watch;

    private FleetLauncher(Fleet fleet, FleetPrograms programs, ConsoleOutput console) {
        this.fleet = fleet;
        this.programs = programs;
        this.console = console;
        this.watch = new StartupWatch(fleet, programs);
    }

    /// Runs the preflight checks and starts the fleet. If startup fails or is interrupted, all started processes
    /// are stopped, and the files are kept for diagnosis.
    public static Fleet run(FleetDirectory folder, FleetPlan plan, ConsoleOutput console) {
        return run(folder, plan, LaunchOptions.DEFAULT, console);
    }

    /// Starts the fleet with custom options, such as simulated hosts or fewer services.
    public static Fleet run(FleetDirectory folder, FleetPlan plan, LaunchOptions options, ConsoleOutput console) {
        FleetPlan pinned = plan.postgres().isEmpty()
                ? plan.withPostgres(List.of(
                        PostgresBinaries.find().directory().toAbsolutePath().toString()))
                : plan;
        return run(folder, new Scope(pinned, plan.ports(), FleetLauncher::startAll), options, console);
    }

    /// Starts only a broker, for manually started services and agents. It is stopped in the same way as a fleet.
    public static Fleet broker(FleetDirectory folder, int basePort, ConsoleOutput console) {
        FleetPlan plan = FleetPlan.broker(basePort);
        return run(
                folder,
                new Scope(plan, plan.kafkaPorts(), FleetLauncher::startBrokerOnly),
                LaunchOptions.DEFAULT,
                console);
    }

    /// The part of `plan` to start, and the ports that it needs.
    private record Scope(FleetPlan plan, Map<Integer, String> ports, Consumer<FleetLauncher> work) {}

    private static Fleet run(FleetDirectory folder, Scope scope, LaunchOptions options, ConsoleOutput console) {
        FleetPlan plan = scope.plan();
        Installation installation = Installation.find();
        long begin = System.nanoTime();
        if (installation.buildAotCaches()) {
            console.done("ahead-of-time caches built", since(begin));
        }
        OsUser user = OsUser.forServers();
        Preflight.clearDirectory(folder);
        Preflight.requirePorts(scope.ports(), plan);
        TestDirectories.create(folder.root());
        Preflight.requireSpace(plan, folder.root());
        Fleet fleet = new Fleet(folder, plan, Secrets.generate(), user, options);
        fleet.state().write(StateFile.fresh(plan));
        Thread cleanup = new Thread(() -> killUnlessRemoved(folder), "cleanup");
        Runtime.getRuntime().addShutdownHook(cleanup);
        options.prepareDirectory().accept(folder);
        fleet.secrets().write(folder);
        scope.work().accept(new FleetLauncher(fleet, fleet.programs(), console));
        fleet.state().update(state -> state.completed());
        Runtime.getRuntime().removeShutdownHook(cleanup);
        return fleet;
    }

    /// After a failed start, the caller may already have stopped the fleet and deleted its directory.
    private static void killUnlessRemoved(FleetDirectory folder) {
        if (Files.exists(folder.state())) {
            FleetShutdown.of(folder).killAll();
        }
    }

    private void startBrokerOnly() {
        TestDirectories.create(fleet.folder().broker(1));
        fleet.user().own(fleet.folder().root());
        startBrokers();
        awaitKafka();
    }

    private void startAll() {
        long begin = System.nanoTime();
        configure();
        startBrokers();
        // Use platform threads, because a thread inherits the network namespace of the thread that creates it.
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            List<CompletableFuture<?>> all = new ArrayList<>();
            CompletableFuture<?> issueCertificates = CompletableFuture.runAsync(this::issueCertificates, threads);
            CompletableFuture<?> awaitKafka = issueCertificates.thenRunAsync(this::awaitKafka, threads);
            CompletableFuture<?> failover = awaitKafka.thenRunAsync(this::failover, threads);
            for (ClusterPlan cluster : fleet.plan().clusters()) {
                CompletableFuture<?> ready = awaitKafka.thenRunAsync(() -> startAgents(cluster), threads);
                all.add(CompletableFuture.allOf(ready, failover)
                        .thenRunAsync(() -> watch.setUpCluster(cluster, console), threads));
            }
            if (fleet.options().readers() != LaunchOptions.Readers.NONE) {
                CompletableFuture<?> history = issueCertificates.thenRunAsync(this::history, threads);
                all.add(CompletableFuture.allOf(failover, history).thenRunAsync(this::readers, threads));
            }
            CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof FleetException fleetException ? fleetException : e;
        }
        if (fleet.options().readers() != LaunchOptions.Readers.NONE) {
            watch.awaitHealthyInMonitor();
        }
        console.done("the fleet is up", (System.nanoTime() - begin) / 1_000_000);
    }

    private void configure() {
        FleetDirectory folder = fleet.folder();
        AgentConfTemplate agents = new AgentConfTemplate(fleet.plan(), folder);
        ServiceConf services = new ServiceConf(fleet.plan(), folder);
        for (NodePlan node : fleet.plan().members()) {
            String extra = fleet.options().agentSettings();
            // The agent refuses a setting that appears twice.
            String generated = extra.lines().anyMatch(line -> line.startsWith("bus="))
                    ? agents.of(node).replaceFirst("\nbus = .*", "")
                    : agents.of(node);
            write(folder.agentConf(node), generated + extra);
        }
        fleet.plan().instances().forEach(fleet::configure);
        write(folder.subscriptions(), services.subscriptions());
        TestDirectories.create(folder.inbox());
        TestDirectories.create(folder.history());
        for (int broker = 1; broker <= fleet.plan().brokers(); broker++) {
            TestDirectories.create(folder.broker(broker));
        }
        TestDirectories.create(folder.security());
        CliWrapper.write(folder, fleet.plan(), programs.installation());
        fleet.user().own(folder.root());
    }

    /// Starts the brokers early. They wait for their certificates after loading their classes.
    private void startBrokers() {
        for (int broker = 1; broker <= fleet.plan().brokers(); broker++) {
            fleet.start(Fleet.brokerName(broker), programs.broker(broker));
        }
    }

    private void issueCertificates() {
        if (fleet.plan().secured()) {
            SandboxCa.create(fleet.plan(), fleet.folder());
            fleet.user().own(fleet.folder().security());
        }
    }

    private void awaitKafka() {
        long begin = System.nanoTime();
        applyAcls();
        console.done("Kafka on " + fleet.plan().bootstrapServers(), since(begin));
    }

    /// Creates the admin client before the brokers are ready, so that its startup overlaps with theirs.
    private void applyAcls() {
        if (!fleet.plan().secured()) {
            watch.awaitBrokers();
            return;
        }
        try (Admin administrator = Admin.create(fleet.login().kafka())) {
            watch.awaitBrokers();
            KafkaAcls.apply(administrator);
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
        initialize(data);
        data.start(fleet.plan().historyPort(), fleet.folder().history().resolve("postgres.log"));
        watch.createHistoryDatabase();
        console.done(
                "history PostgreSQL on " + fleet.plan().history().host() + ":"
                        + fleet.plan().historyPort(),
                since(begin));
    }

    private void failover() {
        long begin = System.nanoTime();
        List<ServiceInstance> services = fleet.plan().failovers();
        services.forEach(service -> fleet.start(service.name(), programs.service(service)));
        services.forEach(watch::service);
        String urls =
                services.stream().map(service -> service.url(fleet.plan())).collect(Collectors.joining(", "));
        console.done("failover service on " + urls, since(begin));
    }

    private void startAgents(ClusterPlan cluster) {
        initialize(fleet.data(cluster.firstPrimary()));
        cluster.members().forEach(node -> fleet.host(node).start(programs));
    }

    private void readers() {
        long begin = System.nanoTime();
        boolean all = fleet.options().readers() == LaunchOptions.Readers.ALL;
        List<ServiceInstance> readers = new ArrayList<>(List.of(ServiceInstance.first(ServiceKind.MONITOR)));
        if (all) {
            fleet.start(Fleet.SINKS, programs.sinks());
            readers.add(ServiceInstance.first(ServiceKind.NOTIFIER));
        }
        readers.forEach(service -> fleet.start(service.name(), programs.service(service)));
        readers.forEach(watch::service);
        if (all) {
            watch.awaitSinks();
        }
        console.done(all ? "monitor, notifier and sinks" : "monitor", since(begin));
    }

    private void initialize(SandboxDataDirectory data) {
        data.initdb(
                new SandboxDataDirectory.Superuser(
                        Secrets.SUPERUSER, fleet.folder().passwordFile()),
                PostgresConf.settings(fleet.plan()) + fleet.options().postgresSettings(),
                PostgresConf.hba(fleet.plan()));
    }

    private static long since(long begin) {
        return (System.nanoTime() - begin) / 1_000_000;
    }

    static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file, e);
        }
    }
}
