package io.pgbaton.failover.script;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.WhatIf;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.FailoverPolicy;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionResult;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.decide.state.FailoverEvent;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.OperationIndex;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Simulates one cluster, its agents and the decision logic without Kafka. Time advances only when a test runs it.
public final class World {

    public static final FailoverRules RULES = new FailoverRules(
            Duration.ofSeconds(3),
            0.01,
            new FailoverRules.Timeouts(
                    Duration.ofMillis(500), Duration.ofSeconds(30), Duration.ofSeconds(60), Duration.ofSeconds(2)),
            1000,
            new FailoverRules.Options(Duration.ZERO, false));

    private static final Duration STEP = Duration.ofMillis(50);
    private static final int STEPS_PER_HEARTBEAT = 10;
    /// The maximum age of the heartbeats that a service reads at startup.
    private static final Duration HEARTBEAT_LOOKBACK = Duration.ofSeconds(20);

    public final ClusterId cluster;
    private final OperationIndex operations;
    public final Map<Integer, ScriptedAgent> agents = new LinkedHashMap<>();
    public final List<Decision> log = new ArrayList<>();
    public final List<ClusterEvent> events = new ArrayList<>();
    /// Whether Kafka delivers markers.
    public boolean markersPass = true;
    /// Simulates a Kafka outage: nothing can be read or written.
    public boolean kafkaDown;
    /// Runs after every step, to check invariants.
    public Runnable afterStep = () -> {};

    private final Map<NodeId, SentReport> lastHeartbeats = new LinkedHashMap<>();
    private final FailoverPolicy policy;
    private MonotonicTime moment = new MonotonicTime(1_000_000_000L);
    private Instant instant = Instant.parse("2026-11-23T04:00:00Z");
    private ClusterState state;
    private long steps;
    private long markers;
    private int requests;

    private record SentReport(Report report, MonotonicTime at) {}

    public World() {
        this(RULES);
    }

    private World(FailoverRules rules) {
        this(rules, "orders", new OperationIndex());
    }

    private World(FailoverRules rules, String name, OperationIndex operations) {
        this.cluster = new ClusterId(name);
        this.operations = operations;
        this.state = ClusterState.unknown(cluster, moment);
        this.policy = new FailoverPolicy(rules, operations);
    }

    public ScriptedAgent agent(int node) {
        ScriptedAgent agent = new ScriptedAgent(cluster, node);
        agents.put(node, agent);
        agent.tick(moment, false);
        log.stream().filter(Decision.ViewChanged.class::isInstance).forEach(agent::on);
        agent.readTo = log.size();
        return agent;
    }

    /// Node 1 is primary, the others are electable standbys.
    public static World ofNodes(int count) {
        return ofNodes(count, RULES.options());
    }

    public static World ofNodes(int count, FailoverRules.Options options) {
        return ofNodes(count, options, RULES.lease());
    }

    /// `lease` applies to the service only. The agents keep the default lease, which is not longer.
    public static World ofNodes(int count, FailoverRules.Options options, Duration lease) {
        return populate(
                new World(new FailoverRules(lease, RULES.drift(), RULES.timeouts(), RULES.maximumLag(), options)),
                count);
    }

    /// Creates one of several clusters that share their operations.
    public static World inFleet(String name, int count, OperationIndex operations) {
        return populate(new World(RULES, name, operations), count);
    }

    private static World populate(World world, int count) {
        for (int node = 1; node <= count; node++) {
            world.agent(node);
        }
        world.submit(new Request.RegisterPrimary(new NodeId(1)));
        world.run(Duration.ofSeconds(1));
        for (int node = 2; node <= count; node++) {
            world.get(node).upstream = new NodeId(1);
        }
        world.run(Duration.ofSeconds(3));
        world.events.clear();
        return world;
    }

    public ScriptedAgent get(int node) {
        ScriptedAgent agent = agents.get(node);
        if (agent == null) {
            throw new IllegalArgumentException("no node " + node);
        }
        return agent;
    }

    public RequestId submit(Request.Wish action) {
        return submit(action, instant);
    }

    public RequestId submit(Request.Wish action, Instant at) {
        RequestId id = new RequestId("r" + ++requests);
        read(new FailoverEvent.RequestRead(new Request(id, cluster, new Request.Asked("alice", at, false), action)));
        return id;
    }

    /// Checks a request as a dry run does.
    public Feasibility check(Request.Wish wish) {
        return policy.check(state, wish, new DecisionTime(moment, instant));
    }

    /// Returns the last event that refers to `request`.
    public ClusterEvent resultOf(RequestId request) {
        return events.stream()
                .filter(event -> request.equals(event.subject().request()))
                .toList()
                .getLast();
    }

    public void read(Report report) {
        read(new FailoverEvent.ReportRead(report));
    }

    public void read(FailoverEvent event) {
        state = state.after(event, moment);
        if (event instanceof FailoverEvent.RequestRead(Request request)) {
            operations.onRequest(request);
        }
        operations.onView(state.view());
    }

    public Instant now() {
        return instant;
    }

    /// Sets the wall clock, which no timeout depends on.
    public void setClock(Instant time) {
        instant = time;
    }

    public void run(Duration time) {
        for (long remaining = time.toMillis(); remaining > 0; remaining -= STEP.toMillis()) {
            step();
        }
    }

    public boolean runUntil(BooleanSupplier condition, Duration atMost) {
        for (long remaining = atMost.toMillis();
                remaining > 0 && !condition.getAsBoolean();
                remaining -= STEP.toMillis()) {
            step();
        }
        return condition.getAsBoolean();
    }

    private void step() {
        advanceAgents(!kafkaDown, true);
        decide();
        afterStep.run();
    }

    /// Advances the agents by one step. `serviceReading` is whether the service reads their reports.
    private void advanceAgents(boolean kafkaAvailable, boolean serviceReading) {
        moment = moment.plus(STEP);
        instant = instant.plus(STEP);
        for (ScriptedAgent agent : List.copyOf(agents.values())) {
            agent.tick(moment, kafkaAvailable);
            if (kafkaAvailable) {
                deliver(agent);
            }
        }
        if (steps++ % STEPS_PER_HEARTBEAT == 0) {
            for (ScriptedAgent agent : List.copyOf(agents.values())) {
                if (kafkaAvailable) {
                    beat(agent, serviceReading);
                }
                agent.requestGrants(this);
            }
        }
        if (kafkaAvailable) {
            agents.values().forEach(agent -> agent.answerLate().ifPresent(answer -> receive(answer, serviceReading)));
            appendClaims();
        }
    }

    private void beat(ScriptedAgent agent, boolean serviceReading) {
        agent.describe().ifPresent(report -> receive(report, serviceReading));
        agent.heartbeat().ifPresent(report -> {
            lastHeartbeats.put(agent.node, new SentReport(report, moment));
            receive(report, serviceReading);
            agent.acknowledged();
        });
    }

    /// Delivers a report unless the service is stalled.
    private void receive(Report report, boolean serviceReading) {
        if (serviceReading) {
            read(report);
        }
    }

    private void appendClaims() {
        for (ScriptedAgent agent : List.copyOf(agents.values())) {
            agent.pendingClaim().ifPresent(this::append);
        }
    }

    private void deliver(ScriptedAgent agent) {
        while (!agent.kafkaCut && agent.readTo < log.size()) {
            agent.on(log.get(agent.readTo++)).forEach(this::read);
        }
    }

    public void decide() {
        DecisionResult result = policy.decide(state, new DecisionTime(moment, instant));
        result.barrier().ifPresent(this::mark);
        if (kafkaDown && !result.isEmpty()) {
            return;
        }
        for (Decision decision : result.decisions()) {
            append(decision);
        }
        events.addAll(result.events());
        state = state.stored(result.memoryUpdate());
    }

    public WhatIf whatIf(int node) {
        return policy.whatIf(state, new NodeId(node), new DecisionTime(moment, instant));
    }

    private void mark(NodeId silent) {
        Marker marker = new Marker(cluster, "here", ++markers);
        state = state.barrierSent(silent, marker, moment);
        if (markersPass && !kafkaDown) {
            read(marker);
        }
    }

    /// Appends to the decision log and delivers the record to all readers, whichever instance wrote it.
    public void append(Decision decision) {
        log.add(decision);
        read(new FailoverEvent.DecisionRead(decision));
        agents.values().forEach(this::deliver);
        appendClaims();
    }

    /// Stalls the service while the agents keep running. After a stall of a lease or more, it reloads its state.
    public void stallService(Duration time) {
        for (long remaining = time.toMillis(); remaining > 0; remaining -= STEP.toMillis()) {
            advanceAgents(true, false);
            afterStep.run();
        }
        if (time.compareTo(RULES.lease()) >= 0) {
            restartService();
        } else if (time.compareTo(Duration.ofSeconds(1)) >= 0) {
            read(new FailoverEvent.CaughtUp());
        }
    }

    /// Simulates `kill -9` of the service: its memory is lost, and the decision log remains.
    public void restartService() {
        state = ClusterState.unknown(cluster, moment);
        log.forEach(decision -> read(new FailoverEvent.DecisionRead(decision)));
        lastHeartbeats.values().stream()
                .filter(last -> moment.since(last.at()).compareTo(HEARTBEAT_LOOKBACK) < 0)
                .forEach(last -> read(new FailoverEvent.PositionRead((Heartbeat) last.report())));
        read(new FailoverEvent.CaughtUp());
    }

    public void recall(ClusterView earlier) {
        state = state.recalling(earlier);
    }

    public ClusterView view() {
        return state.view();
    }

    public Phase phase() {
        return state.view().phase();
    }

    public boolean isSteady(int primary) {
        return phase() instanceof Phase.Steady && view().isPrimary(new NodeId(primary));
    }

    public long count(EventKind kind) {
        return events.stream()
                .filter(event -> event.subject().kind().equals(kind.wireName()))
                .count();
    }

    public ClusterEvent last(EventKind kind) {
        return events.stream()
                .filter(event -> event.subject().kind().equals(kind.wireName()))
                .reduce((_, later) -> later)
                .orElseThrow(() -> new AssertionError("no " + kind + " in " + events));
    }

    public <D extends Decision> List<D> logged(Class<D> kind) {
        return log.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
