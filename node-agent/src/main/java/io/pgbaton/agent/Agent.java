package io.pgbaton.agent;

import io.pgbaton.agent.concurrent.AgentThreads;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.concurrent.WakeUp;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.control.MoveLoop;
import io.pgbaton.agent.control.ShutdownHandover;
import io.pgbaton.agent.control.StandbyCluster;
import io.pgbaton.agent.decide.CatchUp;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.failover.Fencing;
import io.pgbaton.agent.failover.LeaseExpiryWatch;
import io.pgbaton.agent.failover.LeaseFileRefresh;
import io.pgbaton.agent.fitness.FitnessWatch;
import io.pgbaton.agent.guard.GuardedLeaseStore;
import io.pgbaton.agent.health.Observer;
import io.pgbaton.agent.hooks.RoleHooks;
import io.pgbaton.agent.http.AgentHttp;
import io.pgbaton.agent.http.AgentLeaseStatus;
import io.pgbaton.agent.http.AgentNodeStatus;
import io.pgbaton.agent.http.PrimaryCheck;
import io.pgbaton.agent.http.RoutingState;
import io.pgbaton.agent.kafka.AgentKafka;
import io.pgbaton.agent.lease.LeaseAfterRestart;
import io.pgbaton.agent.lease.LeaseStore;
import io.pgbaton.agent.move.Assignments;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.parameters.ParameterSync;
import io.pgbaton.agent.patroni.PatroniHandover;
import io.pgbaton.agent.patroni.PatroniProcess;
import io.pgbaton.agent.peer.ActiveAgentCheck;
import io.pgbaton.agent.peer.GrantClient;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.PeerQuery;
import io.pgbaton.agent.peer.PrimaryRelay;
import io.pgbaton.agent.peer.PrimaryWatch;
import io.pgbaton.agent.peer.Reachability;
import io.pgbaton.agent.pooler.PgBouncerControl;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.agent.provisional.ProvisionalPrimary;
import io.pgbaton.agent.provisional.TermExchange;
import io.pgbaton.agent.readiness.ReadinessWatch;
import io.pgbaton.agent.report.ChildNodes;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.report.GuardJournal;
import io.pgbaton.agent.report.HeartbeatPublisher;
import io.pgbaton.agent.report.ObservationLoop;
import io.pgbaton.agent.report.ReportedState;
import io.pgbaton.agent.report.ServerEvents;
import io.pgbaton.agent.report.StoredFactsUpdater;
import io.pgbaton.agent.slots.LogicalSlotCopies;
import io.pgbaton.agent.slots.ReplicationSlots;
import io.pgbaton.agent.slots.SubscriberPositions;
import io.pgbaton.agent.state.AbsenceFile;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.DurableNodeState;
import io.pgbaton.agent.state.LeaseFile;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.state.NodeStateFile;
import io.pgbaton.agent.state.ProcUptime;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.agent.state.StateFileException;
import io.pgbaton.agent.task.TaskSteps;
import io.pgbaton.agent.tls.FleetTls;
import io.pgbaton.agent.warmup.FailoverWarmUp;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.report.NodeDescribed;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A running agent. Wires the components together and owns their threads.
final class Agent implements AutoCloseable {

    private static final Duration FINAL_REPORT_TIMEOUT = Duration.ofMillis(100);

    private final AgentConfig config;
    private final StateDirectory state;
    private final DecisionLogState decisions;
    private final LeaseState leases;
    private final Optional<FleetTls> tls;
    private final PeerHttp peers;
    private final ActiveAgentCheck activeAgent;
    private final WakeUp wakeUp = new WakeUp();
    private final AgentKafka kafka;
    private final GrantClient grants;
    private final PrimaryWatch primaryWatch;
    private final HeartbeatPublisher heartbeats;
    private final Observer observer;
    private final ServerProbes probes;
    private final ServerEvents serverEvents;
    private final ServerContext server;
    private final ClusterContext cluster;
    private final Fencing fencing;
    private final RoleHooks hooks;
    private final StandbyCluster standbyCluster;
    private final PatroniHandover patroni;
    private final KeptSession session;
    private final ReplicationSlots slots;
    private final ReadinessWatch readiness;
    private final ParameterSync parameters;
    private final TaskSteps tasks;
    private final FitnessWatch fitness;
    private final Optional<PgBouncerControl> pgBouncer;
    private final AgentThreads threads = new AgentThreads();
    private final AgentHttp http;
    private volatile boolean started;

    /// Takes ownership of `state`, which must be locked. [#close] releases it.
    Agent(PreparedAgent prepared, StateDirectory state, Clock clock) {
        this.config = prepared.config();
        this.state = state;
        AgentConfig.Node node = config.node();
        DataDirectory directory = prepared.directory();
        DurableNodeState durable = new DurableNodeState(new NodeStateFile(state.path()));
        LeaseStore files = new LeaseFile(state.path());
        LeaseStore store = prepared.guard()
                .<LeaseStore>map(guard -> new GuardedLeaseStore(files, guard))
                .orElse(files);
        ProcUptime hostClock = new ProcUptime();
        this.leases = new LeaseState(
                config.timing().leaseRules(),
                new LeaseState.Host(
                        hostClock,
                        store,
                        directory.path().toString(),
                        new AbsenceFile(state.path(), directory.path(), node.id())),
                durable);
        this.decisions = new DecisionLogState(DecisionLog.unread(node.cluster(), node.id()));
        leases.facts()
                .view()
                .filter(view -> view.policy().provisional() != null)
                .ifPresent(decisions::accept);
        String boot = state.boot(hostClock.boot()).written();
        this.tls = config.local().credentials().map(FleetTls::new);
        this.peers = new PeerHttp(config, tls);
        this.activeAgent = new ActiveAgentCheck(peers, decisions, leases, boot, this::describe);
        leases.setActiveCheck(activeAgent::isActive);
        BooleanSupplier findsPatroni =
                () -> PatroniProcess.managing(directory.path()).isPresent();
        this.probes = new ServerProbes(
                prepared,
                state,
                new Assignments(config.server().external().isPresent(), state, decisions, leases, findsPatroni),
                () -> leases.facts()
                        .view()
                        .map(view -> view.policy().overrides())
                        .orElse(PolicyOverrides.NONE));
        this.server = probes.server();
        this.observer = server.observer();
        this.session = new KeptSession(server::connect);
        this.slots = new ReplicationSlots(server, session);
        this.readiness = new ReadinessWatch(server, session);
        this.patroni = new PatroniHandover(server, this::knownView, this::describe);
        this.tasks = new TaskSteps(server, session, peers, this::describe);
        this.fitness = new FitnessWatch(server, decisions, session, readiness, peers, tasks, this::describe);
        this.pgBouncer = config.server()
                .pooler()
                .map(pool -> new PgBouncerControl(pool, prepared.programs(), state.path(), decisions, this::describe));
        this.grants = new GrantClient(config, peers, leases, decisions, boot);
        this.primaryWatch = new PrimaryWatch(
                decisions,
                config.timing().lease(),
                peers,
                view -> !leases.hasActiveGrant() && PrimaryWatch.expectsGrantRequests(view, node.id()));
        this.kafka = new AgentKafka(
                config,
                prepared.producer(),
                leases,
                new DecisionListener(decisions, leases, pgBouncer, wakeUp, threads.scheduler(), fitness, boot),
                clock);
        this.standbyCluster = new StandbyCluster(server, kafka.events(), this::describe);
        this.parameters = new ParameterSync(server, kafka.events(), readiness, this::publishAndDescribe);
        HeartbeatDetails details = new HeartbeatDetails(
                observer,
                readiness,
                parameters,
                fitness,
                pgBouncer,
                activeAgent,
                primaryWatch,
                leases,
                state,
                standbyCluster,
                patroni,
                this::condition);
        this.heartbeats = new HeartbeatPublisher(
                config,
                new HeartbeatPublisher.Sources(observer::last, durable, decisions, boot, details),
                leases::heartbeatInterval,
                kafka.reports());
        this.cluster = new ClusterContext(decisions, leases, heartbeats, kafka.reports(), kafka.events(), peers);
        this.fencing = new Fencing(server, cluster);
        this.hooks = new RoleHooks(server, cluster);
        this.serverEvents = new ServerEvents(
                cluster.events(),
                probes.troubles(),
                new ServerEvents.Sources(
                        () -> mayReport(boot),
                        ReportedState.storeIn(state.path()),
                        new GuardJournal(state.path(), () -> kafka.statistics().eventsWaiting() == 0),
                        () -> ChildNodes.members(decisions.log().view()),
                        () -> slots.usage().unused(),
                        this::describe),
                leases::hasExpired);
        this.http = new AgentHttp(
                config,
                tls,
                new AgentHttp.Sources(
                        this::nodeStatus,
                        kafka::statistics,
                        directory,
                        leases,
                        new Reachability(config, peers, decisions, leases),
                        new PrimaryCheck.Routing(
                                heartbeats::awaitNext,
                                new PrimaryRelay(peers, this::knownView, durable::current)::isPrimary,
                                probes.advertised()),
                        decisions::votesFor,
                        Optional.of(new TermExchange(server, cluster)::respond),
                        Map.of(
                                PeerQuery.TRAITS,
                                _ -> fitness.traits(),
                                PeerQuery.PASSWORDS,
                                query -> tasks.passwords().respond(query))));
    }

    void start(Consumer<StateFileException> onFatalError) {
        emit(EventKind.AGENT_START, "Agent of node " + config.node().name() + " started");
        config.securityWarnings().forEach(warning -> emit(EventKind.CONFIG_INSECURE, warning));
        // A resumed lease is about to expire, so renew it before starting most other work (rule V2).
        LeaseAfterRestart restart = state.isDetached() ? new LeaseAfterRestart.NoLease() : leases.restart();
        kafka.startReports();
        boolean renews = restart instanceof LeaseAfterRestart.Resumed && observer.observeWithoutSql();
        if (renews) {
            heartbeats.publish();
        }
        threads.startWorker("lease", new LeaseExpiryWatch(leases, fencing, wakeUp::signal));
        threads.startWorker("lease file", new LeaseFileRefresh(leases));
        threads.startWorker("renewals", leases::shareRenewals);
        Consumer<StateFileException> fatalErrorHandler = problem -> {
            ServerEvents.publishFatalError(cluster.events(), state.path(), String.valueOf(problem.getMessage()));
            onFatalError.accept(problem);
        };
        threads.startWorker(
                "moves",
                new MoveLoop(server, cluster, fencing, standbyCluster, slots, wakeUp, fatalErrorHandler)
                        .after(restart));
        if (renews) {
            Duration timeout = config.timing().lease().dividedBy(6);
            Pause.until(() -> kafka.statistics().acknowledged() > 0, timeout, 5);
        }
        kafka.startOthers(threads.scheduler());
        probes.start(threads, wakeUp);
        threads.startWorker(
                "probe",
                new ObservationLoop(
                        observer, heartbeats, serverEvents, config.timing().heartbeat(), wakeUp::signal));
        threads.startWorker("heart", heartbeats);
        hooks.start();
        pgBouncer.ifPresent(control -> threads.startWorker("pooler", control));
        http.start();
        state.recordPorts(config.local().http().port(), config.local().peers().port());
        threads.startWorker("grants", grants);
        scheduleClusterJobs(threads.scheduler());
        scheduleServerJobs(threads.scheduler());
        threads.startObserver("rehearsal", () -> {
            probes.warnOfPendingSettings();
            FailoverWarmUp.afterStartup(config, decisions, grants, peers);
        });
        started = true;
    }

    private void scheduleClusterJobs(Scheduler jobs) {
        ProvisionalPrimary provisional = new ProvisionalPrimary(
                new TermExchange(server, cluster), () -> kafka.statistics().ackAgeMillis());
        ShutdownHandover shutdown = new ShutdownHandover(state.path(), cluster);
        CatchUp catchUp = new CatchUp();
        jobs.every(500, "become the primary without the failover service", provisional::update);
        jobs.every(250, "prepare the cluster for this node's shutdown", shutdown::serveRequest);
        jobs.watch(500, "check whether this agent may take over", activeAgent::update);
        jobs.every(1_000, "restore the state directory", () -> state.repair(cluster.durable()::rewrite));
        jobs.every(leases.rules().heartbeat(), "record that this standby has caught up", () -> {
            if (catchUp.isComplete(heartbeats.last(), leases.facts().takeFreshPosition())) {
                state.markProven();
            }
        });
        new StoredFactsUpdater(leases, decisions, heartbeats, kafka.reports()).schedule(jobs);
        primaryWatch.schedule(jobs);
        tls.ifPresent(fleetTls -> fleetTls.schedule(jobs));
    }

    private void scheduleServerJobs(Scheduler jobs) {
        http.schedule(jobs);
        slots.schedule(jobs);
        jobs.watch(5_000, "measure the server's readiness", readiness::measure);
        SubscriberPositions subscribers = new SubscriberPositions(server, session, cluster.events());
        jobs.watch(1_000, "check the logical subscribers", subscribers::check);
        jobs.every(tasks::pollMillis, "update the cluster's parameters", parameters::update);
        jobs.every(tasks::pollMillis, "execute a step of an operation", tasks::update);
        jobs.watch(2_000, "inspect the server", fitness::update).alsoOnSignal();
        if (!config.server().replication().failoverSlots().isEmpty()) {
            jobs.watch(1_000, "copy the primary's logical replication slots", new LogicalSlotCopies(server)::update);
        }
        patroni.schedule(jobs);
        if (config.local().health().isPresent()) {
            jobs.watch(0, "listen on health_listen", http::listenForHealthChecks);
        }
    }

    /// Runs the code between taking the lock and the first lease renewal, on an agent that is then discarded. Sends
    /// nothing and does not query the server.
    void warmUpStartup() {
        leases.restart();
        observer.observeWithoutSql();
        heartbeats.publish();
        JsonCodec.write(heartbeats.last());
        JsonCodec.write(heartbeats.described());
        http.start();
        http.close();
    }

    private AgentNodeStatus nodeStatus() {
        ClusterView view = decisions.log().view();
        NodeDescribed described = heartbeats.described();
        ReplicationSlots.Usage usage = slots.usage();
        return new AgentNodeStatus(
                described,
                heartbeats.last(),
                AgentLeaseStatus.of(leases),
                view.version() == 0 ? null : view,
                kafka.statistics().ackAgeMillis(),
                usage.retained(),
                usage.idle(),
                usage.unused(),
                readiness.archiveReady(),
                RoutingState.of(described, knownView(), patroni.isSynchronous()));
    }

    /// Another agent may be registered for the node, and observe a different server (rule D2). That is unknown until
    /// the decision log has been read.
    private boolean mayReport(String boot) {
        ClusterView view = server.assignment().view();
        return decisions.isSettled()
                && view.policy().detached() == null
                && view.admits(config.node().id(), boot);
    }

    /// A drained standby must stay drained while its restarted agent reads the decision log.
    private ClusterView knownView() {
        boolean caughtUp = decisions.isCaughtUp();
        ClusterView view = decisions.log().view();
        return caughtUp && view.version() > 0 ? view : leases.facts().view().orElse(view);
    }

    /// Stops the agent and leaves the server running, even if it is a primary (rule V2).
    ///
    /// The next agent may be waiting for the state directory while the lease runs. The lock is therefore released
    /// as soon as no thread can change anything, before the last events are sent. If a thread does not stop in
    /// time, the lock is released when the process exits.
    @Override
    public void close() {
        threads.interrupt();
        hooks.stop();
        http.close();
        emit(EventKind.AGENT_SHUTDOWN, "Agent of node " + config.node().name() + " stopped");
        if (started
                && threads.awaitWorkers()
                && AgentThreads.awaitTermination(kafka.stopRenewing(FINAL_REPORT_TIMEOUT))) {
            releaseStateDirectory();
        }
        kafka.close();
        releaseStateDirectory();
        hooks.awaitStop();
    }

    private void releaseStateDirectory() {
        try {
            state.close();
        } catch (IOException e) {
            // The lock is released when the process exits.
        }
    }

    private void emit(EventKind kind, String details) {
        cluster.events().emit(kind, Events.Content.succeeded(details));
    }

    private void publishAndDescribe() {
        heartbeats.publish();
        describe();
    }

    private void describe() {
        heartbeats.describe();
    }

    private NodeDescribed.@Nullable Condition condition() {
        return serverEvents.condition();
    }
}
