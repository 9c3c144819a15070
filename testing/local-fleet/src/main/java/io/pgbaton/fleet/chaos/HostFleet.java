package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.hosts.Disk;
import io.pgbaton.fleet.hosts.Network;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.hosts.WallClock;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.HostAddresses;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetLauncher;
import io.pgbaton.fleet.run.FleetShutdown;
import io.pgbaton.fleet.run.Installation;
import io.pgbaton.fleet.run.LaunchOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// A fleet in which each component, the client and the operator run on separate simulated hosts.
public final class HostFleet implements AutoCloseable {

    /// The variable properties of a fleet: the number of brokers and failover services, the resources that hosts do
    /// not share, additional agent settings, and whether it is secured ([FleetPlan]).
    public record Shape(
            int brokers,
            int failoverServices,
            Set<Isolation> isolated,
            String agentSettings,
            boolean secured,
            Extras extras) {

        public Shape(
                int brokers, int failoverServices, Set<Isolation> isolated, String agentSettings, boolean secured) {
            this(
                    brokers,
                    failoverServices,
                    isolated,
                    agentSettings,
                    secured,
                    new Extras(false, false, Optional.empty()));
        }
    }

    /// Additions to a fleet of one three-node cluster: a cluster of each other topology, the monitor with its
    /// history database, and an older distribution to start from.
    public record Extras(boolean everyTopology, boolean monitor, Optional<Path> olderVersion) {}

    /// A resource that each host can have for itself instead of sharing it with the machine.
    public enum Isolation {
        /// A disk for every node.
        DISK,
        /// A wall clock for every host.
        CLOCK
    }

    private static final HostAddresses ADDRESSES = new HostAddresses("10.86.0");
    private static final int STANDBYS = 2;
    private static final int MAX_BROKERS = 3;
    private static final int MAX_FAILOVER_SERVICES = 2;
    private static final String CLIENT = "client";
    private static final String OPERATOR = "operator";

    private final Network network;
    private final Map<NodePlan, Disk> disks;
    private final Fleet fleet;

    private HostFleet(Network network, Map<NodePlan, Disk> disks, Fleet fleet) {
        this.network = network;
        this.disks = disks;
        this.fleet = fleet;
    }

    /// Creates the hosts for the largest possible fleet.
    public static Network hosts() {
        Map<String, String> addresses = new LinkedHashMap<>();
        FleetPlan largest = plan(MAX_BROKERS, MAX_FAILOVER_SERVICES).withEveryTopology();
        for (int broker = 1; broker <= MAX_BROKERS; broker++) {
            addresses.put(Fleet.brokerName(broker), ADDRESSES.broker(broker));
        }
        largest.failovers().forEach(service -> addresses.put(service.name(), service.host(largest)));
        addresses.put(ServiceKind.MONITOR.program(), largest.history().host());
        largest.members().forEach(node -> addresses.put(hostOf(node), node.host()));
        addresses.put(CLIENT, ADDRESSES.host(60));
        addresses.put(OPERATOR, ADDRESSES.host(61));
        return Network.of(addresses);
    }

    /// Starts a fleet on the given hosts.
    public static HostFleet on(Network network, Path root, Shape shape, ConsoleOutput console) {
        return on(network, root, shape, FleetTuning.NONE, console);
    }

    public static HostFleet on(Network network, Path root, Shape shape, FleetTuning tuning, ConsoleOutput console) {
        FleetDirectory folder = new FleetDirectory(root);
        Map<NodePlan, Disk> disks = new HashMap<>();
        // Agents on different hosts need the cluster secret to grant leases to each other.
        String settings = "cluster_secret = '" + UUID.randomUUID() + "'\n" + shape.agentSettings();
        boolean clocks = shape.isolated().contains(Isolation.CLOCK);
        LaunchOptions options = new LaunchOptions(
                component -> commandPrefix(network.host(hostOf(component)), folder, clocks),
                shape.extras().monitor() ? LaunchOptions.Readers.MONITOR : LaunchOptions.Readers.NONE,
                settings,
                directory -> {
                    shape.extras()
                            .olderVersion()
                            .ifPresent(older -> Installation.find()
                                    .withCopyOf(older, directory)
                                    .linkFrom(directory.installed()));
                    disks(shape, disks).accept(directory);
                    if (clocks) {
                        WallClock.prepare(directory.root());
                        network.hosts().forEach(host -> clock(directory, host).reset());
                    }
                },
                tuning.failoverLines(),
                tuning.postgresLines());
        return new HostFleet(network, disks, FleetLauncher.run(folder, tuning.applyTo(plan(shape)), options, console));
    }

    public Fleet fleet() {
        return fleet;
    }

    public Network network() {
        return network;
    }

    public NetworkHost host(NodePlan node) {
        return network.host(hostOf(node));
    }

    List<NetworkHost> failovers() {
        return fleet.plan().failovers().stream()
                .map(service -> network.host(service.name()))
                .toList();
    }

    List<NetworkHost> nodes() {
        return fleet.plan().nodes().stream().map(this::host).toList();
    }

    List<NetworkHost> brokers() {
        return IntStream.rangeClosed(1, fleet.plan().brokers())
                .mapToObj(broker -> network.host(Fleet.brokerName(broker)))
                .toList();
    }

    public NetworkHost client() {
        return network.host(CLIENT);
    }

    /// Creates the hosts and an empty directory, and runs `work` on the operator's host. Removes both afterward,
    /// even if the process is interrupted.
    public static void withHosts(BiConsumer<Network, Path> work) {
        try (Network network = hosts()) {
            Path root = network.newDirectory();
            Thread cleanup = cleanup(network, root);
            Runtime.getRuntime().addShutdownHook(cleanup);
            asOperator(network, () -> work.accept(network, root));
            Runtime.getRuntime().removeShutdownHook(cleanup);
            TestDirectories.delete(root);
        }
    }

    private static Thread cleanup(Network network, Path root) {
        return new Thread(
                () -> {
                    network.close();
                    TestDirectories.delete(root);
                },
                "hosts-cleanup");
    }

    /// Runs `work` on the operator's host, which network partitions never affect.
    static void asOperator(Network network, Runnable work) {
        network.host(OPERATOR).namespace().call(Executors.callable(work));
    }

    /// Returns the dedicated disk of `node`.
    Disk disk(NodePlan node) {
        Disk disk = disks.get(node);
        if (disk == null) {
            throw new FleetException(node.label() + " has no dedicated disk in this fleet");
        }
        return disk;
    }

    /// Returns the wall clock of `host`. Requires a fleet with separate clocks.
    WallClock clock(NetworkHost host) {
        return clock(fleet.folder(), host);
    }

    /// Resets all clocks to the real time.
    void resetClocks() {
        network.hosts().stream().map(this::clock).filter(WallClock::exists).forEach(WallClock::reset);
    }

    /// Whether the next scenario can run: every standby streams, every failover service is ready, and automatic
    /// failover is armed.
    public boolean isUsable() {
        List<ReadinessProbe> services = fleet.plan().failovers().stream()
                .map(service -> new ReadinessProbe(service, fleet.login()))
                .toList();
        List<ClusterPlan> clusters = fleet.plan().clusters();
        FailoverApi failover = new FailoverApi(fleet.login());
        return clusters.stream().allMatch(fleet.servers()::isFullyStreaming)
                && Deadline.in(Duration.ofSeconds(60))
                        .pollingEvery(Duration.ofMillis(100))
                        .await(() -> services.stream().allMatch(ReadinessProbe::isReady)
                                && clusters.stream()
                                        .allMatch(cluster ->
                                                failover.acknowledge(cluster.name()) && failover.isArmed(cluster)));
    }

    /// Copies all log files to `target` for diagnosis.
    public void copyLogs(Path target) {
        fleet.copyLogs(target);
    }

    /// Stops the fleet and deletes its directory. The hosts remain.
    @Override
    public void close() {
        FleetShutdown.of(fleet.folder()).killAll();
        disks.values().forEach(Disk::close);
        TestDirectories.delete(fleet.folder().root());
    }

    private static Consumer<FleetDirectory> disks(Shape shape, Map<NodePlan, Disk> created) {
        if (!shape.isolated().contains(Isolation.DISK)) {
            return _ -> {};
        }
        return folder -> plan(shape)
                .nodes()
                .forEach(node -> created.put(
                        node, Disk.at(folder.node(node), folder.root().resolve(hostOf(node) + ".img"))));
    }

    private static FleetPlan plan(Shape shape) {
        FleetPlan single = plan(shape.brokers(), shape.failoverServices());
        FleetPlan plan = shape.extras().everyTopology() ? single.withEveryTopology() : single;
        return shape.secured() ? plan : plan.insecure();
    }

    private static FleetPlan plan(int brokers, int failoverServices) {
        return FleetPlan.of(FleetPlan.DEFAULT_BASE_PORT, brokers, 1, STANDBYS, ADDRESSES)
                .withFailoverServices(failoverServices);
    }

    private static String hostOf(NodePlan node) {
        return node.cluster() + "-" + node.name();
    }

    /// Maps a component to its host: `guard orders/n1` runs on `orders-n1`, and other components on a host of the
    /// same name.
    private static String hostOf(String component) {
        return component.substring(component.indexOf(' ') + 1).replace('/', '-');
    }

    private static List<String> commandPrefix(NetworkHost host, FleetDirectory folder, boolean clocks) {
        List<String> prefix = new ArrayList<>(host.namespace().commandPrefix());
        if (clocks) {
            prefix.addAll(clock(folder, host).commandPrefix());
        }
        return prefix;
    }

    private static WallClock clock(FleetDirectory folder, NetworkHost host) {
        return WallClock.of(host, folder.root());
    }
}
