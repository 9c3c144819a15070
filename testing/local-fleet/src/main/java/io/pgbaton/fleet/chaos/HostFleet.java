package io.pgbaton.fleet.chaos;

import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.hosts.Disk;
import io.pgbaton.fleet.hosts.Network;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.hosts.PacketDelay;
import io.pgbaton.fleet.hosts.WallClock;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.Teardown;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetLauncher;
import io.pgbaton.fleet.run.FleetShutdown;
import io.pgbaton.fleet.run.Installation;
import io.pgbaton.fleet.run.LaunchOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A fleet and the hosts that it runs on. Unless the fleet uses the loopback network, each component, the client and
/// the operator have a simulated host.
public final class HostFleet implements AutoCloseable {

    public static final String VIRTUAL_IP = FleetLayout.ADDRESSES.host(250);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String CLIENT = "client";
    private static final String OPERATOR = "operator";

    private final Teardown teardown = Teardown.begin();
    private final Map<NodePlan, Disk> disks = new HashMap<>();
    private final List<PacketDelay> delays = new ArrayList<>();
    private @Nullable Network network;
    private @Nullable Fleet fleet;
    private volatile Optional<Path> logs = Optional.empty();

    private HostFleet() {}

    /// Wraps a fleet that already runs on the loopback network. Closing the result does not stop the fleet.
    static HostFleet of(Fleet running) {
        HostFleet hosts = new HostFleet();
        hosts.fleet = running;
        return hosts;
    }

    /// Starts a fleet in a temporary directory. The fleet is removed when it is closed, when it fails to start, or
    /// when this process is interrupted. Its log files are copied to `logs` first.
    public static HostFleet start(
            FleetLayout layout, Set<FleetNeed> needs, FleetSpec spec, Optional<Path> logs, ConsoleOutput console) {
        HostFleet hosts = new HostFleet();
        hosts.saveLogsOnClose(logs);
        try {
            hosts.launch(layout, needs, spec, console);
            return hosts;
        } catch (RuntimeException e) {
            hosts.close();
            throw e;
        }
    }

    private void launch(FleetLayout layout, Set<FleetNeed> needs, FleetSpec spec, ConsoleOutput console) {
        FleetPlan plan = spec.plan(layout);
        network = plan.isOnNetwork() ? Network.of(addresses(plan)) : null;
        Path root = teardown.register(
                network == null ? TestDirectories.temporary("chaos") : network.newDirectory(), TestDirectories::delete);
        teardown.register(disks.values(), all -> all.forEach(Disk::close));
        FleetDirectory folder = teardown.register(new FleetDirectory(root.resolve("fleet")), this::stop);
        LaunchOptions options = new LaunchOptions(
                component -> commandPrefix(component, folder, needs),
                readers(layout, needs),
                agentLines(needs, spec, root),
                _ -> {
                    if (layout == FleetLayout.OLDER_VERSION) {
                        installOlder(spec, folder, folder.installed());
                    } else if (layout == FleetLayout.MIXED_AGENTS) {
                        installOlder(
                                spec,
                                folder,
                                folder.installedOn(
                                        plan.clusters().getFirst().nodes().get(1)));
                    }
                    provide(needs, spec, plan, folder);
                },
                spec.failoverLines(),
                spec.postgresLines());
        fleet = asOperator(() -> FleetLauncher.run(folder, plan, options, console));
        // A disk fault must not lose the files of the setup, which the kernel may hold back for minutes.
        disks.values().forEach(Disk::sync);
        if (layout == FleetLayout.LOOPBACK) {
            createHistory();
        }
    }

    private static void installOlder(FleetSpec spec, FleetDirectory folder, Path link) {
        Installation.find()
                .withCopyOf(spec.olderVersion().orElseThrow(), folder)
                .linkFrom(link);
    }

    private static Map<String, String> addresses(FleetPlan plan) {
        Map<String, String> addresses = new LinkedHashMap<>();
        for (int broker = 1; broker <= plan.brokers(); broker++) {
            addresses.put(Fleet.brokerName(broker), plan.addresses().broker(broker));
        }
        plan.failovers().forEach(service -> addresses.put(service.name(), service.host(plan)));
        addresses.put(ServiceKind.MONITOR.program(), plan.history().host());
        plan.members().forEach(node -> addresses.put(hostOf(node.label()), node.host()));
        addresses.put(CLIENT, plan.addresses().host(60));
        addresses.put(OPERATOR, plan.addresses().host(61));
        return addresses;
    }

    private static LaunchOptions.Readers readers(FleetLayout layout, Set<FleetNeed> needs) {
        if (layout == FleetLayout.LOOPBACK) {
            return LaunchOptions.Readers.ALL;
        }
        return needs.contains(FleetNeed.MONITOR) ? LaunchOptions.Readers.MONITOR : LaunchOptions.Readers.NONE;
    }

    private String agentLines(Set<FleetNeed> needs, FleetSpec spec, Path root) {
        List<String> lines = new ArrayList<>();
        if (isSimulated()) {
            // Agents on different hosts need the cluster secret to grant leases to each other.
            lines.add("cluster_secret = '" + UUID.randomUUID() + "'");
        }
        if (needs.contains(FleetNeed.VIRTUAL_IP)) {
            // The agents' OS user may be unable to read the original script.
            ExternalCommand.run(
                    TIMEOUT, List.of("install", Installation.find().program("pgbaton-vip"), root.toString()));
            lines.add("role_change_command = '" + root + "/pgbaton-vip " + VIRTUAL_IP + "/24 eth0'");
        }
        lines.addAll(spec.agentLines());
        return String.join("\n", lines) + "\n";
    }

    private void provide(Set<FleetNeed> needs, FleetSpec spec, FleetPlan plan, FleetDirectory folder) {
        if (spec.controlHosts()) {
            TestDirectories.create(folder.controlHostsMarker());
        }
        if (needs.contains(FleetNeed.DISKS)) {
            for (NodePlan node : plan.nodes()) {
                disks.put(
                        node,
                        Disk.at(
                                folder.node(node),
                                folder.root().resolve(hostOf(node.label()) + ".img"),
                                spec.diskMegabytes()));
            }
        }
        if (needs.contains(FleetNeed.CLOCKS)) {
            WallClock.prepare(folder.root());
            network().hosts().forEach(host -> WallClock.of(host, folder.root()).reset());
        }
    }

    private List<String> commandPrefix(String component, FleetDirectory folder, Set<FleetNeed> needs) {
        if (!isSimulated()) {
            return List.of();
        }
        List<String> prefix = new ArrayList<>(host(component).namespace().commandPrefix());
        if (needs.contains(FleetNeed.CLOCKS)) {
            prefix.addAll(WallClock.of(host(component), folder.root()).commandPrefix());
        }
        return List.copyOf(prefix);
    }

    /// Produces a promotion, a fence and operator requests that the security scenarios can replay.
    private void createHistory() {
        ClusterPlan cluster = fleet().plan().clusters().getFirst();
        FailoverApi failover = new FailoverApi(fleet().login());
        failover.submit(cluster.name(), new Request.Pause("to be replayed", null));
        failover.switchOver(cluster.name(), TIMEOUT);
        failover.submit(cluster.name(), new Request.Resume());
        failover.rearm(cluster);
    }

    public Fleet fleet() {
        return Objects.requireNonNull(fleet);
    }

    boolean isSimulated() {
        return network != null;
    }

    public Network network() {
        return Objects.requireNonNull(network, "This fleet has no simulated hosts");
    }

    public NetworkHost host(NodePlan node) {
        return host(node.label());
    }

    public NetworkHost host(String component) {
        return network().host(hostOf(component));
    }

    public NetworkHost client() {
        return host(CLIENT);
    }

    /// Runs `work` on the operator's host, from which the fleet is reachable.
    public <T> T asOperator(Supplier<T> work) {
        return isSimulated() ? host(OPERATOR).namespace().call(work::get) : work.get();
    }

    Thread clientThread(Runnable work) {
        return threadOn(CLIENT, work);
    }

    Thread threadOn(String component, Runnable work) {
        return isSimulated()
                ? host(component).namespace().thread(component, work)
                : Thread.ofPlatform().daemon().name(component).unstarted(work);
    }

    /// Requires [FleetNeed#DISKS].
    public Disk disk(NodePlan node) {
        return Objects.requireNonNull(disks.get(node), "This fleet has no dedicated disks");
    }

    /// Requires [FleetNeed#CLOCKS].
    public WallClock clock(NetworkHost host) {
        return WallClock.of(host, fleet().folder().root());
    }

    /// Resets all clocks to the real time.
    public void resetClocks() {
        network().hosts().stream().map(this::clock).filter(WallClock::exists).forEach(WallClock::reset);
    }

    /// Delays all packets that `senders` send.
    public void addLatency(List<NetworkHost> senders, Duration delay) {
        senders.forEach(host -> delays.add(PacketDelay.of(host, delay)));
    }

    public void removeLatency() {
        delays.forEach(PacketDelay::close);
        delays.clear();
    }

    /// Kills every process on `victims` with one command.
    public void kill(List<NetworkHost> victims) {
        Signal.KILL.sendTo(victims.stream()
                .flatMap(host -> host.namespace().processes().stream())
                .map(ProcessId::pid)
                .toList());
        victims.forEach(host -> host.namespace().killAll());
    }

    void saveLogsOnClose(Optional<Path> directory) {
        logs = directory;
    }

    @Override
    public void close() {
        teardown.close();
    }

    private void stop(FleetDirectory folder) {
        if (network != null) {
            network.close();
        }
        if (Files.exists(folder.state())) {
            FleetShutdown.of(folder).killAll();
            logs.ifPresent(folder::copyLogs);
        }
    }

    /// Maps a component to its host: `guard orders/n1` runs on `orders-n1`, and other components on a host of the
    /// same name.
    private static String hostOf(String component) {
        return component.substring(component.indexOf(' ') + 1).replace('/', '-');
    }
}
