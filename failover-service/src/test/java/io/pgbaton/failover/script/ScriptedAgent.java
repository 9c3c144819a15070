package io.pgbaton.failover.script;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.contracts.vitals.Binaries;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Simulates one agent and its server according to the protocol. A test scripts faults by setting the fields.
public final class ScriptedAgent {

    public static final SystemId SYSTEM = new SystemId("7400000000000000001");

    /// The standbys that a primary reports as attached by default.
    private static final List<String> ALL_STANDBYS =
            List.of("n1:streaming", "n2:streaming", "n3:streaming", "n4:streaming", "n5:streaming");

    public final NodeId node;
    public List<String> attached = ALL_STANDBYS;
    private final ClusterId cluster;
    public NodeProfile profile;
    public ServerState state = ServerState.RUNNING;
    public @Nullable Role role = Role.STANDBY;
    public @Nullable NodeId upstream;
    public SystemId system = SYSTEM;
    public long lsn = 0x3000000;
    public long timeline = 1;
    public long lagBytes;
    public long lagMillis;
    public long maxAdoptedView = Long.MAX_VALUE;
    /// While this is set, the node sends no response to an election.
    public @Nullable WorkProgress progress;

    /// The rejection message of its `failover_validation_command`, if any.
    public @Nullable String validationError;
    public Term term = Term.NONE;
    public Term promised = Term.NONE;
    public Term fenced = Term.NONE;
    /// Sends no heartbeats or responses.
    public boolean silent;
    /// Its heartbeats arrive, but its descriptions are lost.
    public boolean undescribed;
    /// The server runs, but the agent executes no commands.
    public boolean ignoresCommands;
    /// The switchover readiness that it reports in addition to heartbeats.
    public @Nullable Readiness readiness;
    /// The progress of a point-in-time recovery, during which it neither follows nor votes (rule C1).
    public @Nullable Reason restore;
    /// The WAL that it has not archived (rule A1).
    public @Nullable ArchiveBacklog unarchived;
    /// Whether it manages a PgBouncer, which pauses for a switchover unless `poolerStuck` is set.
    public boolean pooler;
    public boolean poolerStuck;

    /// Whether it has announced a clean shutdown.
    public boolean stopping;
    public boolean excused;
    public boolean detached;
    public boolean restoreRequested;
    public boolean earlierRelease;
    public @Nullable String otherManager;
    public AgentReport.@Nullable StandbyClusterRole standbyCluster;
    private @Nullable RequestId held;
    /// The contents of its [ParameterReport].
    public int starts;
    public @Nullable String rejection;
    public @Nullable String parameterProblem;
    public List<String> pendingRestart = List.of();
    /// If set, it is reported unless `readiness` is set too.
    public @Nullable Binaries binaries;

    public boolean raises;
    public boolean lowers;

    /// Whether it reports its [Fitness]. An inspection turns `defects` into `reportedDefects`.
    public boolean inspects;
    public List<Defect> defects = List.of();
    public List<Defect> reportedDefects = List.of();

    public @Nullable String stepProblem;
    private String inspected = "none";

    /// Whether it executes promote commands.
    public boolean promotes = true;
    /// Still receives from the primary, so it responds with "alive" (rule F3).
    public boolean reachesPrimary;

    /// Disconnected from Kafka. After reconnecting, it continues reading at its previous position.
    public boolean kafkaCut;
    /// Cannot reach any other agent.
    public boolean peersCut;

    /// The agent has just restarted and has not queried the server's WAL position yet.
    public boolean positionUnknown;

    /// Whether the standby has received WAL since its server started.
    public boolean hasStreamed = true;

    public String boot = "boot-1";
    private @Nullable MonotonicTime unresponsiveSince;
    /// The number of decision log records that it has read.
    int readTo;

    private final ScriptedLease lease = new ScriptedLease();
    /// What a primary sent with its last grant request (rule F5b).
    public @Nullable PrimaryPosition primaryPosition;

    private long sequence;
    private long nonces;
    private ClusterView view;
    private MonotonicTime now = new MonotonicTime(0);
    /// The expiry of its last grant to the primary (rule F3).
    private MonotonicTime granted = new MonotonicTime(0);
    private Decision.@Nullable Freeze asked;
    private Decision.@Nullable Claim claim;
    private MonotonicTime claimedAt = new MonotonicTime(0);
    private boolean unsentClaim;

    public ScriptedAgent(ClusterId cluster, int node) {
        this.cluster = cluster;
        this.node = new NodeId(node);
        this.view = ClusterView.empty(cluster);
        this.profile = new NodeProfile(
                "n" + node,
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=127.0.0.1 port=" + (5000 + node), "http://127.0.0.1:" + (8000 + node)),
                new NodeProfile.Software("test", 150000));
    }

    public ScriptedAgent election(int priority, String location, boolean automatic) {
        profile = new NodeProfile(
                profile.name(),
                profile.kind(),
                new NodeProfile.Election(priority, location, automatic),
                profile.address(),
                profile.software());
        return this;
    }

    /// Sets the agent's installation ID, start count and host (rule D2).
    public ScriptedAgent installed(String installation, long start, String host) {
        boot = new Boot(installation, start, host).written();
        profile = new NodeProfile(
                profile.name(),
                profile.kind(),
                profile.election(),
                profile.address(),
                new NodeProfile.Software("test", 150000, installation));
        return this;
    }

    public Optional<Report> describe() {
        return isOffline() || undescribed
                ? Optional.empty()
                : Optional.of(new NodeDescribed(
                        cluster,
                        node,
                        boot,
                        profile,
                        readiness == null ? readinessWithBinaries() : readiness,
                        pooler ? new NodeDescribed.Pooler(held) : null,
                        restore == null ? null : new NodeDescribed.Condition(restore, null, Map.of()),
                        null,
                        parameters(),
                        earlierRelease
                                ? null
                                : new AgentReport(
                                        500,
                                        stopping,
                                        excused,
                                        detached,
                                        restoreRequested,
                                        view.members().stream()
                                                .map(ClusterView.Member::node)
                                                .toList(),
                                        0,
                                        standbyCluster,
                                        otherManager,
                                        true),
                        fitness()));
    }

    private @Nullable Readiness readinessWithBinaries() {
        ServerVitals vitals = new ServerVitals(
                List.of(),
                List.of(),
                null,
                new ServerVitals.Ages(0, 0),
                Map.of(),
                List.of(),
                List.of(),
                null,
                null,
                null,
                List.of(),
                binaries);
        return binaries == null ? null : new Readiness(0L, 0, 0, new Readiness.Spare(8, 8, 1L << 40), null, vitals);
    }

    private void restart() {
        starts++;
        binaries = binaries == null ? null : new Binaries(List.of());
    }

    private @Nullable Fitness fitness() {
        if (!inspects) {
            return null;
        }
        List<Fitness.Answer> answers = new ArrayList<>(List.of(new Fitness.Answer(inspected, null)));
        OperationTask task = view.policy().managedState().task();
        if (task != null) {
            answers.add(new Fitness.Answer(task.token(), task.work() == null ? rejection : stepProblem));
        }
        return new Fitness(reportedDefects, Map.of(), answers);
    }

    private @Nullable ParameterReport parameters() {
        ManagedState managed = view.policy().managedState();
        return managed.task() == null
                ? null
                : new ParameterReport(
                        "start " + starts,
                        managed.parameters().revision(),
                        parameterProblem,
                        managed.task().operation().id(),
                        rejection,
                        pendingRestart,
                        raises,
                        lowers);
    }

    public Optional<Report> heartbeat() {
        return isOffline() ? Optional.empty() : Optional.of(beat());
    }

    private boolean isOffline() {
        return silent || kafkaCut;
    }

    public Heartbeat beat() {
        Heartbeat.Wal wal = null;
        Heartbeat.Replication replication = null;
        if (positionUnknown) {
            wal = null;
        } else if (isPrimary()) {
            wal = new Heartbeat.Wal(new Timeline(timeline), new Lsn(lsn), new Lsn(lsn), null, null);
            replication = new Heartbeat.Replication(null, null, null, null, attached);
        } else if (state == ServerState.RUNNING) {
            Lsn received = hasStreamed ? new Lsn(lsn) : null;
            wal = new Heartbeat.Wal(new Timeline(timeline), null, received, received, new Lsn(lsn));
            replication = new Heartbeat.Replication(
                    upstream, upstream == null ? null : "streaming", lagBytes, lagMillis, List.of());
        }
        boolean answers = state == ServerState.RUNNING;
        return new Heartbeat(
                cluster,
                node,
                new Heartbeat.Beat(boot, ++sequence, 500),
                new Heartbeat.Standing(term, promised, fenced, Math.min(view.version(), maxAdoptedView)),
                new Heartbeat.Server(
                        state,
                        answers ? role : null,
                        state == ServerState.NO_DATA ? null : system,
                        wal == null ? null : wal.with(unarchived),
                        replication,
                        null,
                        unansweredMillis(),
                        progress));
    }

    /// Starts the server, whose replay last advanced `idle` ago.
    public void recover(Duration idle) {
        state = ServerState.STARTING;
        upstream = null;
        progress = new WorkProgress(WorkProgress.Activity.REPLAY.key(), 1, 2, 1, idle.toMillis());
    }

    public void finishRecovery() {
        progress = null;
        startAsStandby();
    }

    /// Makes the server stop responding. It is not declared hung yet.
    public void hang() {
        unresponsiveSince = now;
    }

    private @Nullable Long unansweredMillis() {
        return unresponsiveSince == null ? null : now.since(unresponsiveSince).toMillis();
    }

    /// Simulates a recreated decision log.
    public void readFromStart() {
        readTo = 0;
    }

    public boolean isPrimary() {
        return state == ServerState.RUNNING && role == Role.PRIMARY;
    }

    /// Makes this node the primary of term 1.
    public void promotedBefore() {
        role = Role.PRIMARY;
        term = new Term(1);
        promised = term;
    }

    /// Simulates a postmaster crash: the agent kills the remaining processes and releases the lease (rule L4).
    public void crash() {
        state = ServerState.CRASHED;
        fence();
    }

    private void fence() {
        fenced = Term.highest(fenced, term);
        upstream = null;
        claim = null;
        lease.end();
    }

    /// Advances the clock to `moment`. An expired lease fences the primary (rule L3). If only the Kafka route has
    /// expired, the agent claims the lease again (rule L1c).
    void tick(MonotonicTime moment, boolean kafkaAvailable) {
        now = moment;
        if (!isPrimary() || !lease.isStarted()) {
            return;
        }
        if (!lease.isHeld(now)) {
            fence();
            startAsStandby();
        } else if (!lease.hasKafkaRoute(now) && kafkaAvailable && !isOffline() && claim == null) {
            claim(term);
        }
    }

    void acknowledged() {
        lease.acknowledged(now);
    }

    /// Requests grants from all electable members of its view, and needs all of them (rule L2).
    void requestGrants(World world) {
        List<ScriptedAgent> asked = view.members().stream()
                .filter(member -> member.electable() && !member.node().equals(node))
                .map(member -> world.get(member.node().value()))
                .toList();
        if (isPrimary()
                && !asked.isEmpty()
                && asked.stream().filter(peer -> peer.grants(this)).count() == asked.size()) {
            lease.granted(now);
        }
    }

    private boolean grants(ScriptedAgent primary) {
        boolean reached = reachesPrimary || !(silent || peersCut || primary.silent || primary.peersCut);
        if (!reached || promised.isAbove(primary.term)) {
            return false;
        }
        granted = now.plus(World.RULES.silenceTimeout());
        storePositionOf(primary);
        return true;
    }

    /// Stores the position that a primary sends with each grant request (rule F5b).
    public void storePositionOf(ScriptedAgent primary) {
        primaryPosition = new PrimaryPosition(primary.term, new Timeline(primary.timeline), new Lsn(primary.lsn));
    }

    /// Returns the claim to write to the decision log, if one is pending.
    public Optional<Decision.Claim> pendingClaim() {
        boolean send = unsentClaim && !isOffline();
        unsentClaim = false;
        return send ? Optional.ofNullable(claim) : Optional.empty();
    }

    private void claim(Term newTerm) {
        claim = new Decision.Claim(cluster, view.version(), newTerm, node, node + "-" + ++nonces);
        claimedAt = now;
        unsentClaim = true;
    }

    /// Handles the agent's own claim, which proves that it has read every earlier record.
    private void claimed(Decision.Claim own) {
        claim = null;
        boolean valid = view.isPrimary(node)
                && view.term().equals(own.term())
                && (view.phase() instanceof Phase.Steady
                        || view.phase() instanceof Phase.Stopping
                        || view.phase() instanceof Phase.Promoting)
                && state == ServerState.RUNNING
                && own.term().isAbove(fenced)
                && !promised.isAbove(own.term());
        if (valid) {
            lease.claimed(claimedAt);
            becomePrimary(own.term());
        }
    }

    private void becomePrimary(Term newTerm) {
        if (!isPrimary()) {
            timeline++;
        }
        role = Role.PRIMARY;
        restore = null;
        upstream = null;
        term = newTerm;
        promised = newTerm;
    }

    /// A stopped server always starts as a standby (rule L5).
    public void startAsStandby() {
        state = ServerState.RUNNING;
        role = Role.STANDBY;
    }

    /// Whether another installation is registered for this node, in which case the agent does nothing (rule D2).
    private boolean isSecondAgent() {
        return !view.admits(node, boot);
    }

    public List<Report> on(Decision decision) {
        if (decision instanceof Decision.ViewChanged change) {
            if (change.basedOn() == view.version() || view.version() == 0) {
                view = change.view();
                readView();
            }
            return List.of();
        }
        if (decision instanceof Decision.Claim own) {
            if (own.equals(claim) && !ignoresCommands) {
                claimed(own);
                return heartbeat().stream().toList();
            }
            return List.of();
        }
        // a silent agent still reads the decision log, so it has the current view when it returns
        return decision.basedOn() == view.version() && !ignoresCommands && !isOffline() ? execute(decision) : List.of();
    }

    private void readView() {
        boolean hold = view.phase() instanceof Phase.Stopping && !poolerStuck;
        if (hold && view.phase() instanceof Phase.Stopping(Phase.Switchover switchover)) {
            held = switchover.request();
        } else if (view.phase() instanceof Phase.Steady) {
            held = null;
        }
        boolean other = !view.isPrimary(node) && view.phase() instanceof Phase.Promoting;
        if (isPrimary() && other && view.term().isAbove(term)) {
            crash();
        }
    }

    private List<Report> execute(Decision decision) {
        List<Report> reports = new ArrayList<>();
        switch (decision) {
            case Decision.ViewChanged _, Decision.Claim _ -> {}
            case Decision.Inspect inspect -> {
                inspected = inspect.token();
                reportedDefects = defects;
                describe().ifPresent(reports::add);
            }
            case Decision.Freeze freeze -> answer(freeze).ifPresent(reports::add);
            case Decision.Promote promote when promote.node().equals(node) -> promote(promote);
            case Decision.Follow follow when follow.node().equals(node) -> follow(follow.upstream(), follow.term());
            case Decision.Rejoin rejoin
            when rejoin.node().equals(node) -> follow(rejoin.how().upstream(), rejoin.term());
            case Decision.Clone clone when clone.node().equals(node) -> follow(clone.upstream(), clone.term());
            case Decision.Fence fence
            when fence.node().equals(node) -> {
                fenced = Term.highest(fenced, fence.term());
                restart();
                lease.end();
                startAsStandby();
            }
            case Decision.Stop stop when stop.node().equals(node) -> state = ServerState.STOPPED;
            case Decision.Start start when start.node().equals(node) -> startAsStandby();
            case Decision.Serve serve when serve.node().equals(node) -> restart();
            case Decision.NodeCommand _ -> {}
        }
        if (!(decision instanceof Decision.Freeze)) {
            heartbeat().ifPresent(reports::add);
        }
        return reports;
    }

    private Optional<Report> answer(Decision.Freeze freeze) {
        if (isSecondAgent()) {
            // remember the request, and respond once this installation is registered
            asked = freeze;
            return Optional.empty();
        }
        if (view.isPrimary(node)
                && (term.equals(Term.NONE)
                        || (!isPrimary()
                                && view.reign().timeline() != null
                                && view.term().isAbove(term)))) {
            // rule L4: the agent can see that its node is not serving that term
            fenced = Term.highest(fenced, view.term());
        }
        if (restore != null || isPrimary() || state != ServerState.RUNNING || promised.isAbove(freeze.term())) {
            return Optional.empty();
        }
        if ((reachesPrimary || now.compareTo(granted) < 0) && !freeze.released()) {
            asked = freeze;
            return Optional.of(FreezeAnswer.alive(cluster, node, freeze.term(), 10));
        }
        asked = null;
        promised = freeze.term();
        upstream = null;
        if (progress != null) {
            return Optional.empty();
        }
        FreezeAnswer.Position end = new FreezeAnswer.Position(new Timeline(timeline), new Lsn(lsn), new Lsn(lsn));
        FreezeAnswer answer = validationError == null
                ? FreezeAnswer.promised(cluster, node, freeze.term(), end)
                : FreezeAnswer.refused(cluster, node, freeze.term(), end, validationError);
        return Optional.of(answer.withPrimaryPosition(primaryPosition));
    }

    /// Promises as soon as no grant binds the agent, if the election is still open (rule F3).
    Optional<Report> answerLate() {
        Decision.Freeze open = asked;
        if (open == null
                || isOffline()
                || ignoresCommands
                || isSecondAgent()
                || reachesPrimary
                || now.compareTo(granted) < 0
                || !(view.phase() instanceof Phase.Freezing freezing
                        && freezing.next().equals(open.term()))) {
            return Optional.empty();
        }
        return answer(open);
    }

    private void promote(Decision.Promote promote) {
        if (!promotes
                || isSecondAgent()
                || promised.isAbove(promote.term())
                || !promote.term().isAbove(fenced)
                || (isPrimary() && term.equals(promote.term()))
                || state != ServerState.RUNNING) {
            return;
        }
        claim(promote.term());
    }

    private void follow(NodeId primary, Term newTerm) {
        if (isSecondAgent() || restore != null) {
            return;
        }
        if (isPrimary() && !newTerm.isAbove(term)) {
            return;
        }
        lease.end();
        startAsStandby();
        upstream = primary;
        term = newTerm;
        timeline = Optional.ofNullable(view.reign().timeline())
                .map(Timeline::value)
                .orElse(timeline);
    }
}
