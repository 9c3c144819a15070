package io.pgbaton.simulation;

import io.pgbaton.agent.lease.Standing;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.bus.SimulatedBus;
import io.pgbaton.simulation.checks.Violation;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.node.SimulatedWitness;
import io.pgbaton.simulation.server.SimulatedPostgres;
import io.pgbaton.simulation.service.ConsumerGroup;
import io.pgbaton.simulation.service.SimulatedService;
import io.pgbaton.simulation.time.Chance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// One cluster and its environment, determined by a seed. Time advances only in the `run...` methods, and the
/// invariants are checked after every event.
public final class SimulatedCluster {

    private static final Duration START = Duration.ofSeconds(60);

    private final SimulationSettings settings;
    private final Assembly assembly;
    private final ConsumerGroup group;
    private int requests;

    private SimulatedCluster(SimulationSettings settings) {
        this.settings = settings;
        this.assembly = new Assembly(settings);
        List<SimulatedService> services = new ArrayList<>();
        for (int number = 1; number <= settings.services(); number++) {
            services.add(assembly.service("s" + number));
        }
        this.group = new ConsumerGroup(assembly.scheduler, services);
    }

    public static Builder ofOnePrimary() {
        return new Builder(new SimulationSettings(1, 1, 1, Set.of(), false));
    }

    /// Configures a cluster before it starts.
    public record Builder(SimulationSettings settings) {

        public Builder standbys(int count) {
            return new Builder(new SimulationSettings(
                    count, settings.services(), settings.seed(), settings.mutations(), settings.tells()));
        }

        public Builder services(int count) {
            return new Builder(new SimulationSettings(
                    settings.standbys(), count, settings.seed(), settings.mutations(), settings.tells()));
        }

        public Builder seed(long seed) {
            return new Builder(new SimulationSettings(
                    settings.standbys(), settings.services(), seed, settings.mutations(), settings.tells()));
        }

        public Builder without(Set<Mutation> rules) {
            return new Builder(new SimulationSettings(
                    settings.standbys(), settings.services(), settings.seed(), rules, settings.tells()));
        }

        public Builder telling() {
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
        IntStream.rangeClosed(1, settings.standbys() + 1)
                .mapToObj(NodeId::new)
                .map(assembly::host)
                .forEach(SimulatedHost::boot);
        group.start();
        ask(new Request.RegisterPrimary(new NodeId(1)));
        runUntil(cluster -> cluster.isWell(), START);
    }

    /// Starts a witness, and runs until it votes.
    public SimulatedWitness addWitness() {
        SimulatedWitness witness = assembly.witness(new NodeId(assembly.hosts.size() + assembly.witnesses.size() + 1));
        witness.start();
        runUntilAllStreaming();
        return witness;
    }

    public List<SimulatedWitness> witnesses() {
        return List.copyOf(assembly.witnesses.values());
    }

    public SimulationSettings settings() {
        return settings;
    }

    public Instant wallClock() {
        return assembly.wallClock();
    }

    public RequestId ask(Request.Wish wish) {
        RequestId id = new RequestId("r" + ++requests);
        assembly.bus
                .requests()
                .append(new Request(
                        id, Assembly.CLUSTER, new Request.Asked("alice", assembly.wallClock(), false), wish));
        return id;
    }

    /// Returns the current view according to the decision log.
    public ClusterView view() {
        return assembly.logged().view();
    }

    public Collection<SimulatedHost> hosts() {
        return assembly.hosts.values();
    }

    public SimulatedHost host(NodeId node) {
        return Optional.ofNullable(assembly.hosts.get(node)).orElseThrow();
    }

    /// Returns the primary of the current view.
    public NodeId primary() {
        return view().primary().orElseThrow();
    }

    public ConsumerGroup services() {
        return group;
    }

    public SimulatedBus bus() {
        return assembly.bus;
    }

    public Chance chance() {
        return assembly.chance;
    }

    public io.pgbaton.simulation.network.Network network() {
        return assembly.network;
    }

    public io.pgbaton.simulation.checks.Invariants invariants() {
        return assembly.invariants;
    }

    public io.pgbaton.simulation.time.Scheduler scheduler() {
        return assembly.scheduler;
    }

    /// Cuts the node's host off from all other hosts.
    public void isolate(NodeId node) {
        tell("cut off n" + node);
        places().filter(place -> !place.equals(assembly.place(node))).forEach(other -> {
            assembly.network.cut(assembly.place(node), other);
            assembly.network.cut(other, assembly.place(node));
        });
    }

    public java.util.stream.Stream<String> places() {
        return java.util.stream.Stream.concat(
                java.util.stream.Stream.of(SimulatedBus.PLACE),
                java.util.stream.Stream.concat(
                        java.util.stream.Stream.concat(
                                        assembly.hosts.keySet().stream(), assembly.witnesses.keySet().stream())
                                .map(assembly::place),
                        group.members().stream().map(SimulatedService::name)));
    }

    public void heal(NodeId node) {
        tell("heal n" + node);
        assembly.network.heal(assembly.place(node));
    }

    public void tell(String what) {
        assembly.invariants.tell("world", what);
    }

    public void run(Duration time) {
        long end = assembly.scheduler.now() + time.toNanos();
        while (assembly.scheduler.step(end)) {
            assembly.invariants.check();
        }
    }

    /// Runs until `condition` holds, checking every 20 ms, and returns whether it held in time.
    public boolean reaches(Predicate<SimulatedCluster> condition, Duration within) {
        long end = assembly.scheduler.now() + within.toNanos();
        while (!condition.test(this) && assembly.scheduler.now() < end) {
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
        runUntil(SimulatedCluster::isWell, START);
    }

    /// Whether the view's primary is writable, all other nodes stream from it and are electable, and the primary
    /// has acknowledged that.
    public boolean isWell() {
        ClusterView view = view();
        if (assembly.logged().lost()
                || !(view.phase() instanceof Phase.Steady)
                || view.primary().isEmpty()) {
            return false;
        }
        NodeId primary = view.primary().orElseThrow();
        return host(primary).server().isWritable()
                && view.members().size() == assembly.hosts.size() + assembly.witnesses.size()
                && view.members().stream().filter(ClusterView.Member::electable).count() == assembly.hosts.size()
                && view.votingWitnesses().size() == assembly.witnesses.size()
                && (assembly.hosts.size() == 1 || !view.policy().leaseTerms().standalone())
                && hosts().stream()
                        .filter(host -> !host.node().equals(primary))
                        .allMatch(host -> host.server().receiver().streams()
                                && primary.equals(host.server().receiver().from()));
    }

    /// Returns a one-line description of the cluster's state.
    public String condition() {
        ClusterView view = view();
        StringBuilder said = new StringBuilder("view ")
                .append(view.version())
                .append(" term ")
                .append(view.term())
                .append(" primary ")
                .append(view.primary().map(NodeId::toString).orElse("none"))
                .append(' ')
                .append(view.phase())
                .append(' ')
                .append(view.policy().leaseTerms())
                .append(assembly.logged().lost() ? " (lost)" : "");
        view.members().stream()
                .filter(member -> !member.electable())
                .forEach(member -> said.append("; n").append(member.node()).append(" not electable"));
        hosts().forEach(host -> said.append("; ").append(describe(host)));
        return said.toString();
    }

    private String describe(SimulatedHost host) {
        SimulatedPostgres server = host.server();
        String state = !server.hasProcesses()
                ? "down"
                : !server.isUp() ? "starting" : server.role().toString();
        Standing standing = host.disk().read();
        return host.place() + " " + state + " timeline " + server.files().timeline + " at "
                + server.files().log.end()
                + (server.receiver().streams()
                        ? " streams from " + server.receiver().from()
                        : "")
                + " term " + standing.term() + " promised " + standing.promised() + " fenced " + standing.fenced();
    }

    public boolean isHalted() {
        return view().phase() instanceof Phase.Halted;
    }

    public List<Decision> decisions() {
        return assembly.bus.decisions().from(0, Integer.MAX_VALUE).records();
    }
}
