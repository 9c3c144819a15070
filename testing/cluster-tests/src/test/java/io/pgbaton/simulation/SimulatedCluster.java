package io.pgbaton.simulation;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import io.pgbaton.simulation.node.SimulatedWitness;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.runtime.SeededRandom;
import io.pgbaton.simulation.service.ConsumerGroup;
import io.pgbaton.simulation.service.SimulatedService;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One cluster and its environment, determined by a seed. Time advances only in the `run...` methods, and the
/// invariants are checked after every event.
public final class SimulatedCluster {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final SimulationSettings settings;
    private final SimulationWorld world;
    private final ConsumerGroup group;
    private int requests;

    private SimulatedCluster(SimulationSettings settings) {
        this.settings = settings;
        this.world = new SimulationWorld(settings);
        List<SimulatedService> services = new ArrayList<>();
        for (int number = 1; number <= settings.services(); number++) {
            services.add(world.service("s" + number));
        }
        this.group = new ConsumerGroup(world.scheduler, services);
    }

    public static Builder ofOnePrimary() {
        return new Builder(new SimulationSettings(1, 1, 1, Set.of(), false));
    }

    /// Configures a cluster before it starts.
    public record Builder(SimulationSettings settings) {

        public Builder standbys(int count) {
            return new Builder(new SimulationSettings(
                    count, settings.services(), settings.seed(), settings.mutations(), settings.tracing()));
        }

        public Builder services(int count) {
            return new Builder(new SimulationSettings(
                    settings.standbys(), count, settings.seed(), settings.mutations(), settings.tracing()));
        }

        public Builder seed(long seed) {
            return new Builder(new SimulationSettings(
                    settings.standbys(), settings.services(), seed, settings.mutations(), settings.tracing()));
        }

        public Builder without(Set<Mutation> rules) {
            return new Builder(new SimulationSettings(
                    settings.standbys(), settings.services(), settings.seed(), rules, settings.tracing()));
        }

        public Builder tracing() {
            return new Builder(new SimulationSettings(
                    settings.standbys(), settings.services(), settings.seed(), settings.mutations(), true));
        }

        /// Starts the fleet, registers node 1, and waits until the other nodes stream and are electable.
        public SimulatedCluster start() {
            SimulatedCluster cluster = new SimulatedCluster(settings);
            cluster.begin();
            return cluster;
        }
    }

    public static SimulatedCluster of(SimulationSettings settings) {
        return new SimulatedCluster(settings);
    }

    public void begin() {
        createHosts().forEach(SimulatedHost::boot);
        register(new Request.RegisterPrimary(new NodeId(1)));
    }

    /// Creates the hosts, without starting anything on them.
    public Stream<SimulatedHost> createHosts() {
        return IntStream.rangeClosed(1, settings.standbys() + 1)
                .mapToObj(NodeId::new)
                .map(world::host);
    }

    /// Starts the services, and runs until `registration` has made the cluster healthy.
    public void register(Request.Wish registration) {
        group.start();
        submit(registration);
        runUntil(cluster -> cluster.isHealthy(), START_TIMEOUT);
        if (awaitsFirstStandbys()
                && settings.standbys()
                        >= settings.options().synchronous().defaultRule().standbys()) {
            runUntil(cluster -> !cluster.awaitsFirstStandbys(), START_TIMEOUT);
            long version = view().version();
            runUntil(cluster -> cluster.view().policy().leaseTerms().acknowledged() >= version, START_TIMEOUT);
        }
    }

    /// Whether strict mode blocks commits after a registration (rule C1).
    private boolean awaitsFirstStandbys() {
        return view().policy().commitsWaitFor().stream()
                .flatMap(set -> set.standbys().stream())
                .anyMatch(view()::isPrimary);
    }

    /// Starts another standby, without waiting for it to join.
    public SimulatedHost addStandby() {
        SimulatedHost host = world.host(new NodeId(world.hosts.size() + world.witnesses.size() + 1));
        host.boot();
        return host;
    }

    /// Starts a witness, and runs until it votes.
    public SimulatedWitness addWitness() {
        SimulatedWitness witness = world.witness(new NodeId(world.hosts.size() + world.witnesses.size() + 1));
        witness.start();
        runUntilAllStreaming();
        return witness;
    }

    public List<SimulatedWitness> witnesses() {
        return List.copyOf(world.witnesses.values());
    }

    public SimulationSettings settings() {
        return settings;
    }

    public Instant wallClock() {
        return world.wallClock();
    }

    public RequestId submit(Request.Wish action) {
        RequestId id = new RequestId("r" + ++requests);
        world.invariants.submitted(id, action);
        world.bus
                .requests()
                .append(new Request(
                        id, SimulationWorld.CLUSTER, new Request.Asked("alice", world.wallClock(), false), action));
        return id;
    }

    /// Returns the current view according to the decision log.
    public ClusterView view() {
        return world.logged().view();
    }

    public Collection<SimulatedHost> hosts() {
        return world.hosts.values();
    }

    public SimulatedHost host(NodeId node) {
        return Optional.ofNullable(world.hosts.get(node)).orElseThrow();
    }

    /// Returns the primary of the current view.
    public NodeId primary() {
        return view().primary().orElseThrow();
    }

    public ConsumerGroup services() {
        return group;
    }

    public SimulatedKafka kafka() {
        return world.bus;
    }

    public SeededRandom chance() {
        return world.chance;
    }

    public io.pgbaton.simulation.runtime.Network network() {
        return world.network;
    }

    public io.pgbaton.simulation.Invariants invariants() {
        return world.invariants;
    }

    public io.pgbaton.simulation.runtime.Scheduler scheduler() {
        return world.scheduler;
    }

    /// Cuts the node's host off from all other hosts.
    public void isolate(NodeId node) {
        trace("cut off n" + node);
        addresses().filter(address -> !address.equals(world.address(node))).forEach(other -> {
            world.network.cut(world.address(node), other);
            world.network.cut(other, world.address(node));
        });
    }

    public Stream<String> addresses() {
        return Stream.concat(
                Stream.of(SimulatedKafka.ADDRESS),
                Stream.concat(
                        Stream.concat(world.hosts.keySet().stream(), world.witnesses.keySet().stream())
                                .map(world::address),
                        group.members().stream().map(SimulatedService::name)));
    }

    public void heal(NodeId node) {
        trace("heal n" + node);
        world.network.heal(world.address(node));
    }

    public void trace(String message) {
        world.invariants.trace("world", message);
    }

    public void run(Duration time) {
        long end = world.scheduler.now() + time.toNanos();
        while (world.scheduler.step(end)) {
            world.invariants.check();
        }
    }

    /// Runs until `condition` holds, checking every 20 ms, and returns whether it held in time.
    public boolean reaches(Predicate<SimulatedCluster> condition, Duration within) {
        long end = world.scheduler.now() + within.toNanos();
        while (!condition.test(this) && world.scheduler.now() < end) {
            run(Duration.ofMillis(20));
        }
        return condition.test(this);
    }

    public void runUntil(Predicate<SimulatedCluster> condition, Duration within) {
        if (!reaches(condition, within)) {
            throw new Violation("not reached within " + within.toSeconds() + " s: " + condition());
        }
    }

    public void runUntilAllStreaming() {
        runUntil(SimulatedCluster::isHealthy, START_TIMEOUT);
    }

    /// Whether the view's primary is writable, all other nodes stream from it and are electable, and the primary
    /// has acknowledged that.
    public boolean isHealthy() {
        ClusterView view = view();
        if (world.logged().lost()
                || !(view.phase() instanceof Phase.Steady)
                || view.primary().isEmpty()) {
            return false;
        }
        NodeId primary = view.primary().orElseThrow();
        return host(primary).server().isWritable()
                && view.members().size() == world.hosts.size() + world.witnesses.size()
                && view.servers().stream()
                        .allMatch(member -> member.electable()
                                || member.profile().election().priority() == 0)
                && view.votingWitnesses().size() == world.witnesses.size()
                && (view.members().stream()
                                        .filter(ClusterView.Member::electable)
                                        .count()
                                == 1
                        || !view.policy().leaseTerms().standalone())
                && hosts().stream()
                        .filter(host -> !host.node().equals(primary))
                        .allMatch(host -> host.server().receiver().streams()
                                && primary.equals(host.server().receiver().from()));
    }

    /// Returns a one-line description of the cluster's state.
    public String condition() {
        ClusterView view = view();
        StringBuilder text = new StringBuilder("view ")
                .append(view.version())
                .append(" term ")
                .append(view.term())
                .append(" primary ")
                .append(view.primary().map(NodeId::toString).orElse("none"))
                .append(' ')
                .append(view.phase())
                .append(' ')
                .append(view.policy().leaseTerms())
                .append(world.logged().lost() ? " (lost)" : "");
        view.members().stream()
                .filter(member -> !member.electable())
                .forEach(member -> text.append("; n").append(member.node()).append(" not electable"));
        hosts().forEach(host -> text.append("; ").append(describe(host)));
        return text.toString();
    }

    private String describe(SimulatedHost host) {
        SimulatedPostgres server = host.server();
        String state = !server.hasProcesses()
                ? "down"
                : !server.isUp() ? "starting" : server.role().toString();
        NodeState standing = host.disk().read();
        return host.address() + " " + state + " timeline " + server.files().timeline + " at "
                + server.files().wal.end()
                + (server.receiver().streams()
                        ? " streams from " + server.receiver().from()
                        : "")
                + " term " + standing.term() + " promised " + standing.promised() + " fenced " + standing.fenced();
    }

    boolean isLogLost() {
        return world.logged().lost();
    }

    public boolean isHalted() {
        return view().phase() instanceof Phase.Halted;
    }

    public List<Decision> decisions() {
        return world.bus.decisions().from(0, Integer.MAX_VALUE).records();
    }
}
