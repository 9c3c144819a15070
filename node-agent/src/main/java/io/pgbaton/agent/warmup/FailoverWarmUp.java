package io.pgbaton.agent.warmup;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.decide.Lineage;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.MoveSituation;
import io.pgbaton.agent.decide.NodeMode;
import io.pgbaton.agent.decide.PromotionStep;
import io.pgbaton.agent.decide.Reconciler;
import io.pgbaton.agent.failover.ElectionResponder;
import io.pgbaton.agent.failover.WalTailFetch;
import io.pgbaton.agent.lease.HostClock;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.lease.LeaseStore;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.agent.lease.NodeStateStore;
import io.pgbaton.agent.peer.GrantClient;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.DurableNodeState;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.text.Traceparent;
import io.pgbaton.kafka.RecordSigning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/// Warms up the failover code by simulating one in memory. Node 2 of 3 is primary, loses its server, responds to an
/// election, is promoted, and then follows another node. Records are serialized as for Kafka, but nothing is sent
/// or stored and no server is contacted.
public final class FailoverWarmUp {

    private static final ClusterId CLUSTER = new ClusterId("rehearsal");
    private static final NodeId SELF = new NodeId(2);
    private static final NodeId OTHER = new NodeId(3);
    private static final SystemId SYSTEM = new SystemId("1");
    private static final String NONCE = "rehearsal";
    private static final long LONG_AGO = Long.MAX_VALUE;
    private static final String TRACE = Traceparent.of("rehearsal").toString();
    private static final ClusterPolicy POLICY =
            ClusterPolicy.NONE.with(new ClusterPolicy.LastFailover(Instant.EPOCH, new Term(1), false));

    private final LeaseRules rules;
    private final List<String> trace = new ArrayList<>();
    private final WarmUpHost host = new WarmUpHost();
    private final LeaseState leases;
    private DecisionLog log = DecisionLog.unread(CLUSTER, SELF);
    private Lineage lineage = Lineage.UNKNOWN;
    private long fencedMillisAgo = LONG_AGO;

    private FailoverWarmUp(LeaseRules rules) {
        this.rules = rules;
        this.leases = new LeaseState(
                rules, new LeaseState.Host(host, host, "/rehearsal"), new DurableNodeState(host.stateStore()));
    }

    /// Runs the simulation and returns the names of the moves and steps, in order.
    public static List<String> run(LeaseRules rules) {
        return new FailoverWarmUp(rules).run();
    }

    private List<String> run() {
        lead();
        crash();
        respond();
        promote();
        follow();
        return trace;
    }

    private void lead() {
        view(1, SELF, new Phase.Steady());
        changeState(state ->
                state.promise(new Term(1)).adopt(new Term(1), log.view().version()));
        leases.change((lease, now) -> lease.lead(LeaseClock.Leadership.of(log.view(), SELF), now)
                .claimSent(NONCE, now)
                .claimRead(NONCE, true, now));
        leases.acknowledged(new LeaseClock.SentHeartbeat(new Term(1), leases.now()));
        leases.change(
                (lease, now) -> lease.granted(new LeaseClock.SentGrantRequest(OTHER, new Term(1), now), true, now));
        leases.write();
        move(ServerState.RUNNING, Role.PRIMARY);
    }

    private void crash() {
        move(ServerState.CRASHED, Role.PRIMARY);
        changeState(state -> state.fence(new Term(1)));
        leases.end(new Term(1));
        fencedMillisAgo = 0;
        move(ServerState.CRASHED, Role.PRIMARY);
        fencedMillisAgo = LONG_AGO;
    }

    private void respond() {
        host.advance(rules.grantDuration() + 1);
        view(1, SELF, new Phase.Freezing(new Term(2), Reason.PRIMARY_RELEASED, true, null));
        Decision.Freeze freeze = new Decision.Freeze(CLUSTER, log.view().version(), new Term(2), true);
        read(freeze);
        move(ServerState.RUNNING, Role.STANDBY);
        leases.reply(freeze, null);
        FreezeAnswer.Position end = new FreezeAnswer.Position(new Timeline(1), new Lsn(1), new Lsn(1));
        Report answer =
                FreezeAnswer.promised(CLUSTER, SELF, freeze.term(), end).after(ElectionResponder.warmUp(freeze.term()));
        JsonCodec.read(JsonCodec.write(answer), Report.class);
    }

    private void promote() {
        view(2, SELF, new Phase.Promoting(OTHER, Reason.FURTHEST_LSN, null));
        Decision.Tail tail = new Decision.Tail(OTHER, "http://127.0.0.1", 1, false);
        Decision.Promote command = new Decision.Promote(CLUSTER, log.view().version(), new Term(2), SELF, tail);
        read(command);
        move(ServerState.RUNNING, Role.STANDBY);
        PromotionStep.Progress progress = PromotionStep.Progress.NONE;
        PromotionStep step = step(command, progress);
        // A promotion has eight steps.
        for (int steps = 0; steps < 20 && !(step instanceof PromotionStep.Done); steps++) {
            progress = apply(step, progress);
            step = step(command, progress);
        }
        lineage = lineage.resolveAttempt(new Timeline(2));
        move(ServerState.RUNNING, Role.PRIMARY);
    }

    private PromotionStep step(Decision.Promote command, PromotionStep.Progress progress) {
        PromotionStep step = PromotionStep.next(command, snapshot(), progress);
        trace.add(step.getClass().getSimpleName());
        return step;
    }

    private PromotionStep.Snapshot snapshot() {
        return new PromotionStep.Snapshot(log, leases.durable().current(), leases.lease(), leases.now());
    }

    private PromotionStep.Progress apply(PromotionStep step, PromotionStep.Progress progress) {
        switch (step) {
            case PromotionStep.FetchTail _ -> {
                return progress.withTail(true);
            }
            case PromotionStep.Accept _ -> {
                changeState(state -> state.promise(new Term(2)));
                leases.change((lease, now) -> lease.lead(LeaseClock.Leadership.of(log.view(), SELF), now));
            }
            case PromotionStep.Claim _ -> claim();
            case PromotionStep.Arm _ -> {
                lineage = lineage.attempting(new Term(2), new Timeline(1));
                changeState(state -> state.adopt(new Term(2), log.view().version()));
                leases.write();
                return progress.armedFor(new Term(2));
            }
            case PromotionStep.Call _ -> {
                return progress.withCall();
            }
            case PromotionStep.Await _ -> {
                return progress.withObservation(progress.called(), false);
            }
            case PromotionStep.Done _, PromotionStep.Refuse _, PromotionStep.Yield _ -> {}
            case PromotionStep.RunHook _, PromotionStep.Abandon _, PromotionStep.Fail _ -> {}
        }
        return progress;
    }

    private void claim() {
        Decision.Claim claim = new Decision.Claim(CLUSTER, log.view().version(), new Term(2), SELF, NONCE);
        leases.change((lease, now) -> lease.claimSent(NONCE, now));
        read(claim);
        leases.change((lease, now) -> lease.claimRead(NONCE, log.upholds(claim), now));
    }

    private void follow() {
        view(3, OTHER, new Phase.Promoting(SELF, Reason.FURTHEST_LSN, null));
        move(ServerState.RUNNING, Role.PRIMARY);
        changeState(state -> state.fence(new Term(2)));
        leases.end(new Term(2));
        view(3, OTHER, new Phase.Steady());
        long version = log.view().version();
        read(new Decision.Follow(CLUSTER, version, new Term(3), SELF, OTHER));
        NodeState fenced = leases.durable().current();
        // A node that was never fenced follows without a rejoin.
        changeState(_ -> NodeState.NEW.promise(new Term(3)));
        move(ServerState.RUNNING, Role.STANDBY);
        changeState(_ -> fenced);
        read(new Decision.Rejoin(CLUSTER, version, new Term(3), SELF, new Decision.Returning(OTHER, true)));
        move(ServerState.CRASHED, Role.PRIMARY);
    }

    private void changeState(UnaryOperator<NodeState> change) {
        leases.durable().change(change);
    }

    private void move(ServerState state, Role role) {
        MoveSituation situation = new MoveSituation(
                NodeMode.MANAGED,
                log,
                leases.durable().current(),
                new MoveSituation.Lease(leases.lease(), leases.now(), false),
                new MoveSituation.Server(state, role, SYSTEM, MoveSituation.Upstream.NONE, true, false),
                new MoveSituation.AgentHistory(true, false, 0, true, fencedMillisAgo, null, null, null),
                false);
        Move next = Reconciler.next(situation);
        trace.add(next.getClass().getSimpleName());
    }

    private void view(long term, NodeId primary, Phase phase) {
        long before = log.view().version();
        List<ClusterView.Member> members = IntStream.rangeClosed(1, 3)
                .mapToObj(NodeId::new)
                .map(node -> new ClusterView.Member(node, profile(node), true, node.equals(primary) ? null : primary))
                .toList();
        ClusterView.Reign reign = new ClusterView.Reign(
                new Term(term),
                primary,
                SYSTEM,
                new Timeline(term),
                List.of(new ClusterView.Opened(new Timeline(term), new Term(term))),
                new ClusterView.Held(SELF, new Term(term)));
        ClusterView view = new ClusterView(CLUSTER, before + 1, reign, phase, members, POLICY, TRACE);
        read(new Decision.ViewChanged(view, before, Reason.NODE_CHANGED, "rehearsal"));
    }

    private static NodeProfile profile(NodeId node) {
        return new NodeProfile(
                "n" + node,
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=127.0.0.1", "http://127.0.0.1:1"),
                new NodeProfile.Software("rehearsal", 150000, "rehearsal"));
    }

    private void read(Decision decision) {
        if (JsonCodec.read(JsonCodec.write(decision), Decision.class)
                instanceof JsonCodec.Known<Decision>(Decision read)) {
            log = log.read(read);
        }
    }

    /// Warms up all code that only an election uses, once the agent has started.
    public static void afterStartup(
            AgentConfig config, DecisionLogState decisions, GrantClient grants, PeerHttp peers) {
        Pause.millis(2_000);
        // On a busy host, the startup takes longer and needs the CPU.
        Pause.until(decisions::isCaughtUp, Duration.ofSeconds(5), 500);
        run(config.timing().leaseRules());
        config.network().kafka().records().ifPresent(RecordSigning::warmUp);
        grants.warmUp();
        WalTailFetch.warmUp(peers);
        // Return startup garbage to the host. The next collection may be hours away.
        System.gc();
        // pgbaton-aot stops a training run when it sees this log line.
        LoggerFactory.getLogger(FailoverWarmUp.class).debug("Startup complete");
    }

    /// A simulated host with a manual clock and storage that discards every write.
    private static final class WarmUpHost implements HostClock, LeaseStore {

        private long now = 1_000_000;

        void advance(long millis) {
            now += millis;
        }

        NodeStateStore stateStore() {
            return new NodeStateStore() {
                @Override
                public NodeState read() {
                    return NodeState.NEW;
                }

                @Override
                public void write(NodeState state) {}
            };
        }

        @Override
        public String boot() {
            return "rehearsal";
        }

        @Override
        public long floor() {
            return now;
        }

        @Override
        public long ceiling() {
            return now;
        }

        @Override
        public Optional<String> read() {
            return Optional.empty();
        }

        @Override
        public void write(LeaseRecord lease) {}

        @Override
        public void share(LeaseRecord lease) {}

        @Override
        public LeaseRecord withRenewals(LeaseRecord lease) {
            return lease;
        }

        @Override
        public void remove() {}

        @Override
        public void storeView(ClusterView view) {}

        @Override
        public Optional<ClusterView> storedView() {
            return Optional.empty();
        }

        @Override
        public void storePosition(PrimaryPosition position) {}

        @Override
        public Optional<PrimaryPosition> storedPosition() {
            return Optional.empty();
        }

        @Override
        public Term fencedByGuard() {
            return Term.NONE;
        }
    }
}
