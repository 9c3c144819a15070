package io.pgbaton.fleet.chaos;

import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.hosts.Disk;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.hosts.NetworkPartitions;
import io.pgbaton.fleet.hosts.PacketDelay;
import io.pgbaton.fleet.hosts.WallClock;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import io.pgbaton.fleet.run.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The environment of a scenario: the fleet, its hosts and a continuously writing client.
public final class Testbed {

    private static final Duration RECENT_WRITE_WINDOW = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final HostFleet hosts;
    private final WriteClient client;
    private final boolean shortened;
    private final NodePlan primary;
    private final List<PacketDelay> delays = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> missedTargets = new ArrayList<>();

    public Testbed(HostFleet hosts, WriteClient client, boolean shortened, NodePlan primary) {
        this.hosts = hosts;
        this.client = client;
        this.shortened = shortened;
        this.primary = primary;
    }

    public Fleet fleet() {
        return hosts.fleet();
    }

    public ClusterPlan cluster() {
        return fleet().plan().cluster(primary.cluster());
    }

    /// Returns the node that was primary when the scenario started.
    public NodePlan primary() {
        return primary;
    }

    public List<NodePlan> standbys() {
        return cluster().nodes().stream().filter(node -> !node.equals(primary)).toList();
    }

    public Host host(NodePlan node) {
        return fleet().host(node);
    }

    public NetworkHost netHost(NodePlan node) {
        return hosts.host(node);
    }

    public FleetComponent component(String name) {
        return FleetComponent.named(fleet(), name)
                .orElseThrow(() -> new FleetException("This fleet has no component named " + name));
    }

    public List<FleetComponent> brokers() {
        return hosts.brokers().stream().map(host -> component(host.name())).toList();
    }

    /// Starts the brokers that are down and waits for them, so that later timeouts do not include Kafka's startup.
    public void startBrokers() {
        brokers().forEach(FleetComponent::start);
        fleet().awaitBrokers();
    }

    public List<NetworkHost> brokerHosts() {
        return hosts.brokers();
    }

    /// Returns all failover services, with the owner of the cluster's partition first.
    public List<FleetComponent> failovers() {
        FailoverServices services = new FailoverServices(fleet().login());
        poll("every failover service to own partitions", services::isBalanced);
        return services.ownerFirst(kafka().partitionOfDecisions()).stream()
                .map(service -> component(service.name()))
                .toList();
    }

    /// Returns the failover service of a fleet that has only one.
    public FleetComponent service() {
        return component(fleet().plan().failovers().getFirst().name());
    }

    public List<NetworkHost> nodeHosts() {
        return hosts.nodes();
    }

    public List<NetworkHost> serviceHosts() {
        return hosts.failovers();
    }

    /// Requires a fleet with separate clocks.
    public WallClock clock(NetworkHost host) {
        return hosts.clock(host);
    }

    public void resetClocks() {
        hosts.resetClocks();
    }

    public NetworkHost clientHost() {
        return hosts.client();
    }

    public KafkaFaults kafka() {
        return new KafkaFaults(fleet().login().kafka(), cluster().name());
    }

    /// Deletes topics that the fleet uses.
    public void removeTopics(List<Topic> topics) {
        kafka().removeTopics(topics);
    }

    public NetworkPartitions partitions() {
        return hosts.network().partitions();
    }

    /// Delays all packets that servers and brokers send.
    public void addLatency(Duration delay) {
        Stream.concat(hosts.nodes().stream(), hosts.brokers().stream())
                .forEach(host -> delays.add(PacketDelay.of(host, delay)));
    }

    public void removeLatency() {
        delays.forEach(PacketDelay::close);
        delays.clear();
    }

    /// Returns the disk of the original primary. Requires a fleet with dedicated disks.
    public Disk disk() {
        return hosts.disk(primary);
    }

    public void powerOff(NodePlan node) {
        hosts.network().powerOff(netHost(node));
    }

    /// Simulates a boot: the agent starts and decides whether to start the server.
    public void powerOn(NodePlan node) {
        hosts.network().powerOn(netHost(node));
        host(node).start();
    }

    /// Waits for `full`, or for `brief` in a shortened run.
    public void hold(Duration full, Duration brief) {
        Deadline.in(shortened ? brief : full).await(() -> false);
    }

    public void await(String what, BooleanSupplier condition) {
        if (!Deadline.in(TIMEOUT).await(condition)) {
            throw timedOut(what);
        }
    }

    /// Waits for a condition that is expensive to check, without taking CPU time from the fleet.
    public void poll(String what, BooleanSupplier condition) {
        if (!Deadline.in(TIMEOUT).pollingEvery(Duration.ofMillis(400)).await(condition)) {
            throw timedOut(what);
        }
    }

    /// Waits until `lookup` returns a value.
    private <T> T awaitFound(String what, Supplier<Optional<T>> lookup) {
        return Deadline.in(TIMEOUT).awaitFound(lookup).orElseThrow(() -> timedOut(what));
    }

    private static FleetException timedOut(String what) {
        return new FleetException("Timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what);
    }

    /// Adds a note to the scenario's result.
    public void note(String text) {
        notes.add(text);
    }

    public List<String> notes() {
        return notes;
    }

    /// Records a missed time target. Like those of an [Expectation], it does not fail the scenario.
    public void missTarget(String text) {
        missedTargets.add(text);
    }

    List<String> missedTargets() {
        return missedTargets;
    }

    /// Whether the server of `node` accepts connections.
    public boolean accepts(NodePlan node) {
        return fleet().servers().snapshot(node).isPresent();
    }

    /// Whether the client wrote to `node` within the last second. A server that refuses new connections keeps its
    /// existing ones.
    public boolean hasRecentWrites(NodePlan node) {
        List<AcknowledgedRow> log = client.log();
        return !log.isEmpty()
                && log.getLast().node().equals(node.name())
                && System.nanoTime() - log.getLast().atNanos() < RECENT_WRITE_WINDOW.toNanos();
    }

    /// Waits until a node accepts writes, and returns it.
    public NodePlan currentPrimary() {
        return awaitFound("a primary", () -> fleet().servers().primaryOf(cluster()));
    }

    /// Waits until a node other than `old` accepts the client's writes. Does not query the servers before that,
    /// because new connections would take CPU time from the failover.
    public NodePlan awaitSuccessorOf(NodePlan old) {
        await(
                "acknowledged writes on a server other than " + old.name(),
                () -> writtenInsteadOf(old).isPresent());
        return awaitFound("a primary other than " + old.name(), () -> successorOf(old));
    }

    private Optional<NodePlan> writtenInsteadOf(NodePlan old) {
        return cluster().nodes().stream()
                .filter(node -> !node.equals(old) && lastWrites(20, node))
                .findFirst();
    }

    /// Fails if the election has already completed. For scenarios that are meaningful only if they interrupt an
    /// election.
    public void requireNoSuccessor() {
        successorOf(primary).ifPresent(node -> {
            throw new FleetException("The election completed before it could be interrupted: " + node.label()
                    + " is primary, so this scenario is inconclusive");
        });
    }

    /// Waits for new acknowledged writes.
    public void awaitWrites() {
        int before = client.acknowledged();
        await("acknowledged writes", () -> client.acknowledged() > before + 20);
    }

    public void awaitHealthy() {
        await("a primary with every standby streaming", () -> fleet().servers().isFullyStreaming(cluster()));
    }

    /// Removes all faults: resets clocks and the network, and resumes or restarts all processes.
    public void restore() {
        removeLatency();
        resetClocks();
        partitions().heal();
        Stream.concat(hosts.brokers().stream(), hosts.failovers().stream())
                .map(host -> component(host.name()))
                .forEach(component -> {
                    component.resume();
                    component.start();
                });
        for (NodePlan node : cluster().members()) {
            host(node).resume();
            powerOn(node);
        }
    }

    private boolean lastWrites(int count, NodePlan node) {
        List<AcknowledgedRow> log = client.log();
        return log.size() >= count
                && log.subList(log.size() - count, log.size()).stream()
                        .allMatch(row -> row.node().equals(node.name()));
    }

    private Optional<NodePlan> successorOf(NodePlan old) {
        return cluster().nodes().stream()
                .filter(node -> !node.equals(old))
                .filter(node -> fleet().servers()
                        .snapshot(node)
                        .filter(ServerSnapshot::isPrimary)
                        .isPresent())
                .findFirst();
    }
}
