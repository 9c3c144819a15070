package io.pgbaton.simulation;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import io.pgbaton.simulation.kafka.KafkaLink;
import io.pgbaton.simulation.kafka.SignatureFilter;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import io.pgbaton.simulation.kafka.SimulatedTopic;
import io.pgbaton.simulation.node.AgentEnvironment;
import io.pgbaton.simulation.node.NodeDisk;
import io.pgbaton.simulation.node.SimulatedAgent;
import io.pgbaton.simulation.node.SimulatedWitness;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.postgres.SimulatedWalReceiver;
import io.pgbaton.simulation.postgres.Wal;
import io.pgbaton.simulation.runtime.HostClock;
import io.pgbaton.simulation.runtime.Network;
import io.pgbaton.simulation.runtime.Program;
import io.pgbaton.simulation.runtime.Scheduler;
import io.pgbaton.simulation.runtime.SeededRandom;
import io.pgbaton.simulation.service.SimulatedService;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Creates and connects the hosts, Kafka, services and network of a simulated fleet.
final class SimulationWorld implements AgentEnvironment.Peers, SimulatedWalReceiver.Upstreams {

    static final ClusterId CLUSTER = new ClusterId("orders");

    private static final Instant EPOCH = Instant.parse("2026-11-23T04:00:00Z");
    /// Keeps the difference between any two clocks below the drift that the rules allow.
    private static final long MAX_DRIFT_PPM = 4_900;

    final Scheduler scheduler = new Scheduler();
    final SeededRandom chance;
    final Network network;
    final SimulatedKafka bus;
    final Mutations mutations;
    final Invariants invariants;
    final Map<NodeId, SimulatedHost> hosts = new LinkedHashMap<>();
    private final SimulationSettings settings;
    private DecisionLog logged = DecisionLog.unread(CLUSTER, new NodeId(Integer.MAX_VALUE));
    private final SignatureFilter filter;
    private int loggedTo;
    private int generation;
    final Map<NodeId, SimulatedWitness> witnesses = new LinkedHashMap<>();
    private final Wal initialWal = Wal.initial(1_000_000);

    SimulationWorld(SimulationSettings settings) {
        this.settings = settings;
        this.chance = new SeededRandom(settings.seed());
        this.network = new Network(scheduler, chance);
        this.mutations = new Mutations(settings.mutations());
        this.invariants = new Invariants(scheduler, () -> logged().view(), settings);
        this.bus = new SimulatedKafka(
                scheduler,
                CLUSTER,
                new SimulatedKafka.Options(!mutations.has(Mutation.NO_FIRST_WINS), mutations.has(Mutation.ANY_SIGNER)),
                line -> invariants.trace("service", line));
        this.filter = bus.signatureFilter(bus.decisions());
    }

    Instant wallClock() {
        return EPOCH.plusNanos(scheduler.now());
    }

    private HostClock clock() {
        return new HostClock(scheduler, chance.millis(1_000, 9_000), chance.between(-MAX_DRIFT_PPM, MAX_DRIFT_PPM));
    }

    SimulatedHost host(NodeId node) {
        String address = address(node);
        HostClock clock = clock();
        NodeDisk disk = new NodeDisk(profile(node, NodeProfile.Kind.SERVER));
        SimulatedPostgres server = new SimulatedPostgres(
                node,
                new DataFiles(initialWal),
                new Program(scheduler, clock, chance),
                chance,
                new SimulatedPostgres.Wiring(invariants, this));
        Program agentProgram = new Program(scheduler, clock, chance);
        SimulatedAgent agent = new SimulatedAgent(new AgentEnvironment(
                new AgentEnvironment.Self(CLUSTER, node, settings.leaseRules()),
                new AgentEnvironment.Host(
                        server, disk, new KafkaLink(scheduler, network, bus, address, agentProgram), address),
                new AgentEnvironment.World(network, chance, mutations, this, invariants)));
        SimulatedGuard guard = new SimulatedGuard(
                new Program(scheduler, clock, chance),
                disk,
                server,
                new SimulatedGuard.AgentProcess(agentProgram, agent::start, agent::startKeeper),
                mutations);
        SimulatedHost host = new SimulatedHost(node, address, new SimulatedHost.Components(server, agent, guard, disk));
        hosts.put(node, host);
        invariants.watch(host);
        return host;
    }

    SimulatedWitness witness(NodeId node) {
        SimulatedWitness witness = new SimulatedWitness(
                new AgentEnvironment.Self(CLUSTER, node, settings.leaseRules()),
                new KafkaLink(scheduler, network, bus, address(node), new Program(scheduler, clock(), chance)),
                new NodeDisk(profile(node, NodeProfile.Kind.WITNESS)),
                new AgentEnvironment.World(network, chance, mutations, this, invariants));
        witnesses.put(node, witness);
        return witness;
    }

    private static NodeProfile profile(NodeId node, NodeProfile.Kind kind) {
        return new NodeProfile(
                "n" + node,
                kind,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=n" + node + " port=5432", "http://n" + node + ":8008"),
                new NodeProfile.Software("simulated", 150000, "installation-" + node));
    }

    SimulatedService service(String name) {
        Program program = new Program(scheduler, clock(), chance);
        program.start();
        return new SimulatedService(
                name,
                new KafkaLink(scheduler, network, bus, name, program),
                settings.failoverRules(),
                mutations,
                this::wallClock);
    }

    /// Returns the state of the decision log after reading all of it.
    DecisionLog logged() {
        SimulatedTopic.Batch<Decision> more = bus.decisions().from(loggedTo, Integer.MAX_VALUE);
        if (more.generation() != generation) {
            generation = more.generation();
            logged = logged.markedLost();
        }
        for (Decision decision : filter.of(more)) {
            logged = logged.read(mutations.asRead(decision, logged.view()));
            if (decision instanceof Decision.ViewChanged changed
                    && changed.view().equals(logged.view())) {
                invariants.decided(changed);
            }
        }
        loggedTo = more.next();
        return logged;
    }

    @Override
    public String address(NodeId node) {
        return "n" + node;
    }

    private Optional<SimulatedHost> reachable(NodeId node) {
        return Optional.ofNullable(hosts.get(node)).filter(SimulatedHost::isPowered);
    }

    @Override
    public @Nullable SimulatedAgent agent(NodeId node) {
        return reachable(node).map(SimulatedHost::agent).orElse(null);
    }

    @Override
    public @Nullable SimulatedPostgres server(NodeId node) {
        return reachable(node).map(SimulatedHost::server).orElse(null);
    }

    @Override
    public AgentEnvironment.@Nullable Grantor grantor(NodeId node) {
        return witnesses.containsKey(node) ? witnesses.get(node) : agent(node);
    }

    @Override
    public void carry(NodeId from, NodeId to, Runnable arrive) {
        network.stream(address(from), address(to), arrive);
    }

    @Override
    public void flush(SimulatedPostgres upstream) {
        hosts.values().stream()
                .filter(host -> upstream.node().equals(host.server().receiver().from()))
                .filter(host -> network.carries(address(upstream.node()), host.address())
                        && network.carries(host.address(), address(upstream.node())))
                .filter(host -> host.server().program().isRunning())
                // a standby on an earlier timeline is connected to an earlier run of the server
                .filter(host -> host.server().files().timeline == upstream.files().timeline)
                .filter(host -> upstream.files().wal.contains(host.server().files().wal))
                .forEach(host -> host.server().receiver().receiveRest(upstream.files().wal));
    }
}
