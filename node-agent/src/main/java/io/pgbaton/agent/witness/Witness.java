package io.pgbaton.agent.witness;

import io.pgbaton.agent.concurrent.AgentThreads;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.concurrent.WakeUp;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.decide.WitnessStep;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.http.AgentHttp;
import io.pgbaton.agent.http.AgentLeaseStatus;
import io.pgbaton.agent.http.AgentNodeStatus;
import io.pgbaton.agent.http.PrimaryCheck;
import io.pgbaton.agent.http.RoutingState;
import io.pgbaton.agent.kafka.AgentKafka;
import io.pgbaton.agent.kafka.AgentProducer;
import io.pgbaton.agent.kafka.DecisionReader;
import io.pgbaton.agent.lease.FreezeReply;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.PrimaryRelay;
import io.pgbaton.agent.peer.PrimaryWatch;
import io.pgbaton.agent.peer.Reachability;
import io.pgbaton.agent.postgres.AdvertisedPrimary;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.report.HeartbeatPublisher;
import io.pgbaton.agent.report.StoredFactsUpdater;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.DurableNodeState;
import io.pgbaton.agent.state.LeaseFile;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.state.NodeStateFile;
import io.pgbaton.agent.state.ProcUptime;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.agent.state.StateFileException;
import io.pgbaton.agent.tls.FleetTls;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An agent without a server. It reads the decision log, watches the primary's agent and reports whether it is
/// reachable. It votes on the primary's lease (rule L8) and can never be promoted.
public final class Witness implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Witness.class);
    private static final long GRANT_POLL_MILLIS = 20;

    private final AgentConfig config;
    private final WakeUp wakeUp = new WakeUp();
    private final StateDirectory state;
    private final DecisionLogState decisions;
    private final LeaseState leases;
    private final AgentKafka kafka;
    private final Optional<FleetTls> tls;
    private final PrimaryWatch watch;
    private final HeartbeatPublisher heartbeats;
    private final AgentHttp http;
    private final AgentThreads threads = new AgentThreads();

    public Witness(AgentConfig config, Clock clock) {
        this.config = config;
        AgentConfig.Node node = config.node();
        DataDirectory unusedDirectory = new DataDirectory(config.server().dataDirectory());
        this.state = StateDirectory.acquire(config.local().stateDirectory(), "node " + node.id());
        DurableNodeState durable = new DurableNodeState(new NodeStateFile(state.path()));
        ProcUptime hostClock = new ProcUptime();
        this.leases = new LeaseState(
                config.timing().leaseRules(),
                new LeaseState.Host(
                        hostClock,
                        new LeaseFile(state.path()),
                        unusedDirectory.path().toString()),
                durable);
        String boot = state.boot(hostClock.boot()).written();
        this.decisions = new DecisionLogState(DecisionLog.unread(node.cluster(), node.id()));
        this.kafka = new AgentKafka(config, AgentProducer.of(config), leases, new WitnessListener(), clock);
        this.tls = config.local().credentials().map(FleetTls::new);
        PeerHttp peers = new PeerHttp(config, tls);
        leases.setActiveCheck(() -> decisions.log().view().admits(node.id(), boot));
        this.watch = new PrimaryWatch(decisions, config.timing().lease(), peers, _ -> true);
        this.heartbeats = new HeartbeatPublisher(
                config,
                new HeartbeatPublisher.Sources(
                        () -> Observation.WITNESS, durable, decisions, boot, new HeartbeatPublisher.Details() {
                            @Override
                            public Heartbeat.@Nullable Sight sight() {
                                return watch.sight();
                            }
                        }),
                kafka.reports());
        this.http = new AgentHttp(
                config,
                tls,
                new AgentHttp.Sources(
                        this::nodeStatus,
                        kafka::statistics,
                        unusedDirectory,
                        leases,
                        new Reachability(config, peers, decisions, leases),
                        new PrimaryCheck.Routing(
                                heartbeats::awaitNext,
                                new PrimaryRelay(peers, () -> decisions.log().view(), durable::current)::isPrimary,
                                new AdvertisedPrimary()),
                        decisions::votesFor,
                        Optional.empty(),
                        Map.of()));
    }

    public void start() {
        kafka.events()
                .emit(
                        EventKind.AGENT_START,
                        Events.Content.succeeded(
                                "Agent of witness " + config.node().name() + " started"));
        Scheduler scheduler = threads.scheduler();
        kafka.startReports();
        kafka.startOthers(scheduler);
        http.start();
        tls.ifPresent(fleetTls -> fleetTls.schedule(scheduler));
        threads.startWorker("heart", this::sendHeartbeats);
        watch.schedule(scheduler);
        threads.startWorker("vote", this::vote);
        new StoredFactsUpdater(leases, decisions, heartbeats, kafka.reports()).schedule(scheduler);
    }

    private void vote() {
        long answered = 0;
        try {
            while (!Thread.currentThread().isInterrupted()) {
                long pause = config.timing().heartbeat().toMillis();
                try {
                    switch (nextStep(answered)) {
                        case WitnessStep.Idle _ -> {}
                        case WitnessStep.Adopt(Term term, long view) -> {
                            leases.durable().change(standing -> standing.adopt(term, view));
                            heartbeats.publish();
                        }
                        case WitnessStep.Respond(Decision.Freeze election, long asked) -> {
                            if (answer(election)) {
                                answered = asked;
                            } else {
                                pause = GRANT_POLL_MILLIS;
                            }
                        }
                    }
                } catch (StateFileException e) {
                    LOG.error("The witness cannot vote: {}", e.getMessage());
                }
                wakeUp.await(pause);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private WitnessStep nextStep(long answered) {
        DecisionLog log = decisions.log();
        return decisions.isCaughtUp()
                        && log.view()
                                .admits(log.self(), heartbeats.last().beat().boot())
                ? WitnessStep.next(log, leases.durable().current(), answered)
                : new WitnessStep.Idle();
    }

    /// Returns false while the last grant is still valid (rule F3). The position is sent first, so that the
    /// failover service has it when it counts the promise.
    private boolean answer(Decision.Freeze election) {
        leases.cover(decisions.log().view());
        if (leases.reply(election, null) instanceof FreezeReply.Alive) {
            return false;
        }
        AgentConfig.Node node = config.node();
        kafka.reports()
                .report(FreezeAnswer.ofWitness(
                        node.cluster(),
                        node.id(),
                        election.term(),
                        leases.facts().position()));
        heartbeats.publish();
        return true;
    }

    private void sendHeartbeats() {
        while (!Thread.currentThread().isInterrupted()) {
            heartbeats.publish();
            Pause.millis(config.timing().heartbeat().toMillis());
        }
    }

    private AgentNodeStatus nodeStatus() {
        ClusterView view = decisions.log().view();
        return new AgentNodeStatus(
                heartbeats.described(),
                heartbeats.last(),
                AgentLeaseStatus.of(leases),
                view.version() == 0 ? null : view,
                kafka.statistics().ackAgeMillis(),
                Map.of(),
                List.of(),
                Map.of(),
                null,
                RoutingState.NONE);
    }

    @Override
    public void close() {
        threads.interrupt();
        http.close();
        kafka.events()
                .emit(
                        EventKind.AGENT_SHUTDOWN,
                        Events.Content.succeeded(
                                "Agent of witness " + config.node().name() + " stopped"));
        kafka.close();
        try {
            state.close();
        } catch (IOException e) {
            // The lock is released when the process exits.
        }
    }

    private final class WitnessListener implements DecisionReader.Listener {
        @Override
        public void read(Decision decision) {
            decisions.read(decision);
        }

        @Override
        public boolean upholds(Decision.Claim claim) {
            return false;
        }

        /// A witness makes no promise that would require a view.
        @Override
        public boolean lacksView() {
            return false;
        }

        @Override
        public ClusterView view() {
            return decisions.log().view();
        }

        @Override
        public void batchEnded() {
            wakeUp.signal();
        }

        @Override
        public void logLost() {
            decisions.markLost();
        }

        @Override
        public void caughtUp() {
            decisions.caughtUp(heartbeats.last().beat().boot());
        }
    }
}
