package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.hosts.NetworkPartitions;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import io.pgbaton.fleet.run.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One cluster during a scenario: its fleet, a continuously writing client, and the checks that have failed so far.
/// A script receives the testbed of the fleet's first cluster, which has three nodes.
public final class Testbed {

    private static final Duration RECENT_WRITE_WINDOW = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(3);
    /// With several clusters, this rate resolves gaps to 10 ms and leaves a small machine enough CPU for the fleet.
    private static final int SHARED_ROWS_PER_SECOND = 100;

    private final HostFleet hosts;
    private final boolean shortened;
    private final int seed;
    private final List<Testbed> clusters;
    private final FailoverApi failover;
    private final NodePlan primary;
    private final PostgresProcesses server;
    private final Optional<Long> initialPostmaster;
    private final ClientObserver observer;
    private final WriteClient client;
    private final List<String> notes = new ArrayList<>();
    private final List<String> broken = new ArrayList<>();
    private final List<String> late = new ArrayList<>();
    private Expectation expectation;

    /// Starts the clients. The caller adds the testbed to `clusters`, which all testbeds of a run share.
    Testbed(
            HostFleet hosts,
            ClusterPlan cluster,
            Scenario scenario,
            boolean shortened,
            int seed,
            List<Testbed> clusters) {
        this.hosts = hosts;
        this.shortened = shortened;
        this.seed = seed;
        this.clusters = clusters;
        this.expectation = clusters.isEmpty() ? scenario.expectation() : Expectation.UNDISTURBED;
        this.failover = new FailoverApi(hosts.fleet().login());
        this.primary = hosts.fleet().servers().requirePrimary(cluster);
        this.server = hosts.fleet().data(primary).processes();
        this.initialPostmaster = server.postmaster();
        int rate = scenario.layout().hasEveryTopology() ? SHARED_ROWS_PER_SECOND : WriteClient.DEFAULT_RATE;
        this.observer = ClientObserver.start(hosts, cluster, scenario.connectTimeout(), rate);
        this.client = observer.writer();
    }

    public HostFleet hosts() {
        return hosts;
    }

    public WriteClient client() {
        return client;
    }

    /// Returns the API of the first failover service.
    public FailoverApi failover() {
        return failover;
    }

    public int seed() {
        return seed;
    }

    /// Returns the testbeds of all clusters, including this one.
    public List<Testbed> clusters() {
        return List.copyOf(clusters);
    }

    /// Returns the testbeds of the clusters that have a standby.
    public List<Testbed> replicated() {
        return clusters.stream()
                .filter(cluster -> !cluster.standbys().isEmpty())
                .toList();
    }

    public String name() {
        return primary.cluster();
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
        return IntStream.rangeClosed(1, fleet().plan().brokers())
                .mapToObj(broker -> component(Fleet.brokerName(broker)))
                .toList();
    }

    /// Starts the brokers that are down and waits for them, so that later timeouts do not include Kafka's startup.
    public void startBrokers() {
        brokers().forEach(FleetComponent::start);
        fleet().awaitBrokers();
    }

    public List<NetworkHost> brokerHosts() {
        return brokers().stream().map(broker -> hosts.host(broker.name())).toList();
    }

    /// Returns all failover services, with the owner of the cluster's partition first.
    public List<FleetComponent> failovers() {
        List<ServiceInstance> services = fleet().plan().failovers();
        // A recently restarted service may still be about to take some partitions over.
        poll(
                "every failover service to own partitions",
                () -> services.stream()
                        .noneMatch(service -> partitionsOf(service).isEmpty()));
        int partition = kafka().partitionOfDecisions();
        return services.stream()
                .sorted(Comparator.comparing(service -> !partitionsOf(service).contains(partition)))
                .map(service -> component(service.name()))
                .toList();
    }

    private List<Integer> partitionsOf(ServiceInstance service) {
        try {
            return FailoverApi.of(service, fleet().login()).deciding();
        } catch (FleetException _) {
            // An unresponsive service owns no partitions.
            return List.of();
        }
    }

    /// Returns the failover service of a fleet that has only one.
    public FleetComponent service() {
        return component(fleet().plan().failovers().getFirst().name());
    }

    public List<NetworkHost> nodeHosts() {
        return fleet().plan().nodes().stream().map(hosts::host).toList();
    }

    public List<NetworkHost> serviceHosts() {
        return fleet().plan().failovers().stream()
                .map(service -> hosts.host(service.name()))
                .toList();
    }

    public KafkaFaults kafka() {
        return new KafkaFaults(fleet().login().kafka(), cluster().name());
    }

    public KafkaOperator kafkaOperator() {
        return new KafkaOperator(fleet());
    }

    public NetworkPartitions partitions() {
        return hosts.network().partitions();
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
        hold(shortened ? brief : full);
    }

    public void hold(Duration duration) {
        Deadline.in(duration).await(() -> false);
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
    public <T> T awaitFound(String what, Supplier<Optional<T>> lookup) {
        return Deadline.in(TIMEOUT).awaitFound(lookup).orElseThrow(() -> timedOut(what));
    }

    private static FleetException timedOut(String what) {
        return new FleetException("Timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what);
    }

    /// Adds a note to the scenario's result.
    public void note(String text) {
        notes.add(text);
    }

    /// Records a failed check. The script continues, so that one run reports all failures.
    public void fail(String violation) {
        broken.add(violation);
    }

    public void check(boolean condition, String violation) {
        if (!condition) {
            fail(violation);
        }
    }

    /// Allows a disturbance from now on. The cluster must have been undisturbed until now.
    public void expect(Expectation next) {
        checkPrimaryKeptRunning();
        checkDuration(
                "write gap before the primary failed", observer.longestGapMillis(), Expectation.UNDISTURBED.gap());
        expectation = next;
    }

    /// Fails the scenario if the primary role moves at any time, including the recovery.
    public void forbidHandover() {
        check(expectation.handovers().allows(0), "the primary did not change, expected " + expectation.handovers());
        expectation = expectation.withoutHandover();
    }

    private void checkPrimaryKeptRunning() {
        check(!hasPrimaryStopped(), "the healthy primary " + primary.label() + " was stopped or restarted");
    }

    private boolean hasPrimaryStopped() {
        return !server.postmaster().equals(initialPostmaster);
    }

    /// Records a missed time target. Like those of an [Expectation], it does not fail the scenario.
    public void missTarget(String text) {
        late.add(text);
    }

    /// Notes a measurement, and records a missed time target if it exceeds `limit`.
    public void checkDuration(String what, long millis, Duration limit) {
        note(what + ": " + millis + " ms");
        if (millis > limit.toMillis()) {
            missTarget(what + " " + millis + " ms, expected at most " + limit.toMillis() + " ms");
        }
    }

    public static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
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

    /// Waits for a primary with every standby streaming. Queries the standbys too, because a primary still lists a
    /// standby whose host has lost power.
    public void awaitHealthy() {
        ServerClient servers = fleet().servers();
        Predicate<NodePlan> isUp = node -> servers.snapshot(node)
                .filter(state -> state.isPrimary() || state.receiving())
                .isPresent();
        if (!Deadline.in(RECOVERY_TIMEOUT)
                .pollingEvery(Duration.ofMillis(200))
                .await(() -> servers.isFullyStreaming(cluster())
                        && cluster().nodes().stream().allMatch(isUp))) {
            throw new FleetException(name() + " has no primary with every standby streaming after "
                    + RECOVERY_TIMEOUT.toSeconds() + " s");
        }
    }

    /// Waits until every primary with a standby renews its lease through Kafka again. From then on, the grace
    /// period cannot expire.
    public void awaitKafkaLeases() {
        for (Testbed cluster : replicated()) {
            Host host = host(cluster.primary);
            long before = host.kafkaLeaseEnd();
            poll(
                    cluster.primary.label() + " to renew its lease through Kafka",
                    () -> host.kafkaLeaseEnd() > before || cluster.hasPrimaryStopped());
        }
    }

    /// Waits for the keeper, which starts after a promotion.
    public void awaitKeeper() {
        poll("the keeper of " + primary.label() + " to renew the lease", host(primary)::isLeaseKept);
    }

    /// Waits until the fleet can survive another fault, and acknowledges failovers as an operator would.
    public void rearmFleet() {
        if (hosts.isSimulated()) {
            if (fleet().plan().brokers() > 1) {
                poll("every Kafka partition to be in sync on every broker", kafkaOperator()::isFullyReplicated);
            }
            for (ServiceInstance service : fleet().plan().failovers()) {
                poll(service.name() + " to become ready", new ReadinessProbe(service, fleet().login())::isReady);
            }
        }
        for (Testbed cluster : clusters) {
            cluster.awaitHealthy();
            // a scenario may have replaced the token
            new FailoverApi(fleet().login()).rearm(cluster.cluster());
        }
    }

    /// Removes all faults: resets clocks and the network, and resumes or restarts all processes. On the loopback
    /// network, restores only the nodes, because the user of a sandbox may have stopped other components.
    public void restore() {
        List<NodePlan> members = clusters.stream()
                .flatMap(cluster -> cluster.cluster().members().stream())
                .toList();
        if (hosts.isSimulated()) {
            hosts.removeLatency();
            hosts.resetClocks();
            partitions().heal();
            members.forEach(node -> hosts.network().powerOn(netHost(node)));
            Stream.concat(brokerHosts().stream(), serviceHosts().stream())
                    .map(host -> component(host.name()))
                    .forEach(component -> {
                        component.resume();
                        component.start();
                    });
        }
        for (NodePlan node : members) {
            host(node).resume();
            host(node).start();
        }
    }

    /// Stops the clients and evaluates what they observed.
    ScenarioResult result(Scenario scenario, long recoveryMillis) {
        if (expectation.equals(Expectation.UNDISTURBED) || expectation.equals(Expectation.DELAYED)) {
            checkPrimaryKeptRunning();
        }
        ClientImpact impact = observer.impact(recoveryMillis);
        broken.addAll(expectation.broken(impact));
        late.addAll(expectation.late(impact));
        String name = scenario.name() + (clusters.size() > 1 ? "/" + name() : "");
        String title = scenario.title() + (clusters.size() > 1 ? " (" + topology() + ")" : "");
        return new ScenarioResult(scenario.number(), name, title, impact, notes, broken, late, "");
    }

    void stopClients() {
        observer.close();
    }

    private String topology() {
        String nodes = standbys().isEmpty() ? "1 node" : cluster().nodes().size() + " nodes";
        return cluster().witnesses().isEmpty() ? nodes : nodes + " and a witness";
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
