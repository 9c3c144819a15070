package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.lease.HeartbeatPace;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.agent.peer.PrimaryWatch;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.kafka.KafkaLink;
import io.pgbaton.simulation.kafka.TopicReader;
import io.pgbaton.simulation.runtime.Program;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A simulated agent: a thin shell around the production logic. It reads the decision log, observes the server,
/// sends reports and executes moves. [io.pgbaton.agent.decide.Reconciler] and the lease classes make all decisions.
public final class SimulatedAgent implements AgentEnvironment.Grantor {

    private static final long MILLION = 1_000_000L;
    private static final long HANG_TIMEOUT = 2_000;
    private static final long REPORT_TIMEOUT = 1_500 * MILLION;
    private static final long DESCRIBE_EVERY = 10_000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final AgentEnvironment env;
    private final Program program;
    private @Nullable Run run;
    private @Nullable SimulatedTerms terms;

    public SimulatedAgent(AgentEnvironment env) {
        this.env = env;
        this.program = env.host().link().program();
    }

    public Program program() {
        return program;
    }

    /// The state that is lost when the process dies.
    private static final class Run {
        final AgentPromises promises;
        final LeaseDriver lease;
        final MoveExecutor executor;
        final NodeMemory memory;
        final String boot;
        DecisionLog log;
        boolean caughtUp;
        boolean stopping;

        @Nullable
        AgentReport agent;

        @Nullable
        NodeProfile profile;

        long interruptions;
        ObservedServer observed;
        long sequence;

        @Nullable
        Heartbeat sent;

        long sentAt;
        long hangsSince;
        long described = NEVER;
        int unacknowledgedDescriptions;
        final SimulatedFitness fitness = new SimulatedFitness();
        Heartbeat.@Nullable Wal wal;
        NodeDescribed.@Nullable Condition condition;

        @Nullable
        ParameterReport parameters;

        Run(
                AgentPromises promises,
                LeaseDriver lease,
                MoveExecutor executor,
                NodeMemory memory,
                String boot,
                DecisionLog log,
                ObservedServer observed) {
            this.memory = memory;
            this.promises = promises;
            this.lease = lease;
            this.executor = executor;
            this.boot = boot;
            this.log = log;
            this.observed = observed;
        }
    }

    public void start() {
        program.start();
        AgentPromises promises =
                new AgentPromises(env.host().disk(), program, env.world().chance());
        LeaseDriver lease = new LeaseDriver(env, this, program);
        Run current = new Run(
                promises,
                lease,
                new MoveExecutor(env, this, program),
                new NodeMemory(env.host().disk(), env.world().mutations()),
                new Boot(
                                installation(),
                                program.incarnation(),
                                "host-" + env.host().disk().bootCount)
                        .written(),
                DecisionLog.unread(env.self().cluster(), env.self().node()),
                ObservedServer.of(env.host().server(), false, false));
        run = current;
        terms = new SimulatedTerms(env, this);
        program.then(() -> begin(current));
    }

    public void startKeeper(Program guard) {
        new SimulatedKeeper(env, guard).run();
    }

    /// Returns the agent's installation ID (rule D2).
    String installation() {
        return String.valueOf(env.host().disk().configured.installation());
    }

    /// Whether the view admits this installation. Until the decision log is read, the stored view applies (rule
    /// D2).
    public boolean isRegistered() {
        Run current = currentRun();
        ClusterView stored = env.host().disk().view;
        ClusterView view = current.log.view().version() > 0 || stored == null ? current.log.view() : stored;
        return view.admits(env.self().node(), current.boot);
    }

    private void begin(Run current) {
        current.executor.resumeLease(() -> {
            current.lease.round();
            read(current);
            observePeriodically(current);
            beatPeriodically(current);
            current.executor.start();
            terms().start();
        });
    }

    private void read(Run current) {
        KafkaLink link = env.host().link();
        link.request(() -> link.kafka().decisions().end(), end -> follow(current, end));
        program.after(500 * MILLION, () -> {
            if (!current.caughtUp && current.log.view().version() == 0) {
                read(current);
            }
        });
    }

    /// Rule R1: first catches up to the end offset at the start of reading.
    private void follow(Run current, int end) {
        if (current.caughtUp || current.log.view().version() > 0) {
            return;
        }
        KafkaLink link = env.host().link();
        Reading reading = new Reading(current, end);
        reading.reader = new TopicReader<>(link, link.kafka().decisions(), 0, reading::onRecords);
        if (env.host().disk().readsSingleDecisions) {
            reading.reader.fetchSingleRecords();
        }
        reading.reader.start();
        reading.onRecords();
    }

    private final class Reading {
        private final Run current;
        private final int end;
        private @Nullable TopicReader<Decision> reader;

        Reading(Run current, int end) {
            this.current = current;
            this.end = end;
        }

        void onRecords() {
            TopicReader<Decision> from = Objects.requireNonNull(reader);
            from.poll(decision -> apply(current, decision), () -> current.log = current.log.markedLost());
            if (!current.caughtUp && from.position() >= end) {
                current.caughtUp = true;
                current.log = current.log.withoutReinit();
                current.memory.caughtUp(current.log);
                Optional.ofNullable(current.log.orders().serve()).ifPresent(SimulatedAgent.this::served);
            }
            wake();
        }
    }

    private void apply(Run current, Decision decision) {
        DecisionLog before = log();
        Decision read = env.world().mutations().asReadByAgent(decision, current.log.view());
        if (read instanceof Decision.Claim claim) {
            current.lease.read(claim, before);
        }
        current.log = current.log.read(read);
        current.fitness.read(read, env.world().mutations());
        interruptIfChanged(before);
        if (read instanceof Decision.Inspect) {
            var _ = beat();
        }
    }

    void interruptIfChanged(DecisionLog before) {
        DecisionLog after = log();
        if (!Objects.equals(before.orders(), after.orders())
                || !before.view().term().equals(after.view().term())
                || !before.view().primary().equals(after.view().primary())) {
            currentRun().interruptions++;
        }
    }

    private Run currentRun() {
        return Objects.requireNonNull(run);
    }

    DecisionLog log() {
        return terms().effective(currentRun().log);
    }

    public boolean isRebuilding() {
        return program.isAlive() && currentRun().executor.isRebuilding();
    }

    public SimulatedTerms terms() {
        return Objects.requireNonNull(terms);
    }

    /// Accepts the guard's request to stop.
    public void announceStop() {
        if (program.isAlive() && !env.host().disk().earlierRelease) {
            currentRun().stopping = true;
        }
    }

    /// An agent of an earlier release serves its WAL only when it is fenced.
    boolean servesWal() {
        return !env.host().disk().earlierRelease
                || !standing().mayWrite(standing().term());
    }

    boolean isStopping() {
        return currentRun().stopping;
    }

    Heartbeat lastHeartbeat() {
        return compose(currentRun());
    }

    void served(Decision.Serve order) {
        currentRun().log = currentRun().log.served(order);
    }

    /// Removes and returns the pending reinitialization, which runs only once.
    Optional<Decision.Clone> takeReinit() {
        Optional<Decision.Clone> pending = Optional.ofNullable(log().orders().reinit());
        currentRun().log = currentRun().log.withoutReinit();
        return pending;
    }

    boolean isCaughtUp() {
        return currentRun().caughtUp || (log().view().policy().provisional() != null && terms().offlineView() != null);
    }

    long interruptions() {
        return currentRun().interruptions;
    }

    NodeState standing() {
        return currentRun().promises.state();
    }

    NodeMemory memory() {
        return currentRun().memory;
    }

    LeaseDriver lease() {
        return currentRun().lease;
    }

    void change(UnaryOperator<NodeState> what, Runnable done) {
        currentRun().promises.change(what, done);
    }

    ObservedServer observed() {
        return currentRun().observed;
    }

    void applyGuardFence() {
        currentRun().promises.applyGuardFence();
    }

    /// Handles the expiry of the lease (rule L3).
    void lapsed(Term term) {
        currentRun().executor.lapsed(term);
    }

    /// Wakes the move executor.
    void wake() {
        currentRun().executor.wake();
    }

    /// Handles the loss of the connection that monitors the server.
    public void onWatchConnectionLost() {
        if (program.isAlive()) {
            program.then(() -> {
                ObservedServer before = currentRun().observed;
                observe();
                if (currentRun().observed.differsFrom(before)) {
                    beat();
                    wake();
                }
            });
        }
    }

    ObservedServer observe() {
        Run current = currentRun();
        var server = env.host().server();
        boolean silent = server.hasPostmaster() && server.program().isStopped();
        long millis = program.clock().nanos() / MILLION;
        if (!silent) {
            current.hangsSince = 0;
        } else if (current.hangsSince == 0) {
            current.hangsSince = millis;
        }
        if (silent && millis - current.hangsSince < HANG_TIMEOUT) {
            return current.observed;
        }
        current.observed = ObservedServer.of(server, silent, current.executor.isRebuilding());
        return current.observed;
    }

    private void observePeriodically(Run current) {
        ObservedServer before = current.observed;
        if (observe().differsFrom(before)) {
            beat();
            wake();
        }
        program.after(env.self().rules().heartbeat() * MILLION / 2, () -> observePeriodically(current));
    }

    private void beatPeriodically(Run current) {
        long millis = current.lease.now();
        Heartbeat next = compose(current);
        boolean skips = current.sent != null
                && new HeartbeatPace(env.self().rules()).maySkip(current.sent, next, millis - current.sentAt);
        Heartbeat sent = skips ? next : beat();
        current.memory
                .upkeep(log(), sent, current.lease.clock().isValid(millis), millis)
                .ifPresent(offer -> report(offer, () -> {}));
        program.after(env.self().rules().heartbeat() * MILLION, () -> beatPeriodically(current));
    }

    private Heartbeat compose(Run current) {
        NodeState standing = standing();
        Term fenced = current.executor.releasedEarly(standing);
        Heartbeat.Server server = current.observed.toHeartbeat(
                env.host().server().files(),
                current.wal,
                current.executor.work().progress());
        long interval = env.world().mutations().has(Mutation.SLOW_STANDBYS) && server.role() == Role.STANDBY
                ? 2_000
                : new HeartbeatPace(env.self().rules()).interval(server, current.lease.grants(), current.lease.now());
        boolean probes = !current.lease.grants().isActive(current.lease.now())
                && PrimaryWatch.expectsGrantRequests(
                        current.log.view(), env.self().node());
        return new Heartbeat(
                env.self().cluster(),
                env.self().node(),
                new Heartbeat.Beat(current.boot, current.sequence + 1, interval),
                new Heartbeat.Standing(standing.term(), standing.promised(), fenced, standing.view()),
                server,
                probes ? new SimulatedPrimaryWatch(env.self().node(), env.world()).sight(current.log.view()) : null);
    }

    /// Sends a heartbeat immediately.
    Heartbeat beat() {
        Run current = currentRun();
        Heartbeat heartbeat = compose(current);
        current.sequence++;
        current.sent = heartbeat;
        current.sentAt = current.lease.now();
        current.wal = env.host().server().files().isRebuildIncomplete
                ? null
                : heartbeat.server().wal();
        if (current.lease.clock().begun()) {
            current.memory.note(PrimaryPosition.of(heartbeat).orElse(null));
        }
        LeaseClock.SentHeartbeat sent = current.lease.beat(heartbeat.standing().term());
        report(heartbeat, () -> {
            reportPosition(heartbeat);
            current.lease.acknowledged(sent);
            terms().acknowledged(sent.sentAt());
            repeatLostDescription(current);
        });
        long millis = program.clock().nanos() / MILLION;
        NodeDescribed.Condition condition = current.observed.restore(env.host().server());
        boolean changed = !Objects.equals(condition, current.condition);
        current.condition = condition;
        if (changed && condition != null) {
            env.world().observer().step(env.self().node(), condition);
        }
        ParameterReport parameters = parameterReport(current);
        changed |= !Objects.equals(parameters, current.parameters);
        current.parameters = parameters;
        AgentReport agent = terms().report();
        changed |= !Objects.equals(agent, current.agent);
        current.agent = agent;
        changed |= !env.host().disk().configured.equals(current.profile);
        current.profile = env.host().disk().configured;
        changed |= current.fitness.update(
                env.host().disk(), current.log.view(), millis, env.world().mutations());
        if (changed || millis - current.described >= DESCRIBE_EVERY) {
            current.described = millis;
            current.unacknowledgedDescriptions++;
            report(
                    new NodeDescribed(
                            env.self().cluster(),
                            env.self().node(),
                            current.boot,
                            env.host().disk().configured,
                            null,
                            env.host().disk().busyPooler ? new NodeDescribed.Pooler(null) : null,
                            condition,
                            null,
                            parameters,
                            agent,
                            current.fitness.report()),
                    () -> current.unacknowledgedDescriptions--);
        }
        return heartbeat;
    }

    /// Makes the next heartbeat carry a description if an earlier one has timed out (rule O9).
    private void repeatLostDescription(Run current) {
        if (current.unacknowledgedDescriptions > 0
                && program.clock().nanos() / MILLION - current.described > REPORT_TIMEOUT / MILLION
                && !env.world().mutations().has(Mutation.DESCRIPTION_NOT_REPEATED)) {
            current.unacknowledgedDescriptions = 0;
            current.described = NEVER;
        }
    }

    /// Simulated servers accept every parameter.
    private @Nullable ParameterReport parameterReport(Run current) {
        ManagedState managed = current.log.view().policy().managedState();
        if (managed.task() == null
                || !env.host().server().isUp()
                || current.observed.differsFrom(ObservedServer.of(env.host().server(), false, false))) {
            return current.parameters;
        }
        return new ParameterReport(
                Integer.toString(env.host().server().program().incarnation()),
                managed.parameters().revision(),
                null,
                managed.task().operation().id(),
                null,
                List.of(),
                false,
                false);
    }

    private void reportPosition(Heartbeat heartbeat) {
        Heartbeat.Wal wal = heartbeat.server().wal();
        if (heartbeat.servesAs(Role.PRIMARY) && wal != null && wal.written() != null) {
            env.world()
                    .observer()
                    .positionReported(env.self().node(), wal.written().bytes());
        }
    }

    /// Replaces the last observed position of a stopped primary with the end of its WAL.
    void recordFinalPosition() {
        observe();
        Heartbeat.Wal last = currentRun().wal;
        if (last != null && last.written() != null) {
            Lsn end = new Lsn(env.host().server().files().wal.end());
            currentRun().wal = new Heartbeat.Wal(last.timeline(), end, end, null, null);
        }
    }

    void answer(FreezeAnswer answer) {
        report(answer.position() == null ? answer : answer.withPrimaryPosition(memory().position()), () -> {});
    }

    private void report(Report report, Runnable acknowledged) {
        KafkaLink link = env.host().link();
        program.then(() -> link.deliver(() -> link.kafka().append(report), REPORT_TIMEOUT, _ -> acknowledged.run()));
    }

    /// Handles another agent's grant request over HTTP (rule L2).
    @Override
    public void onGrantRequest(Grants.Request request, @Nullable PrimaryPosition position, Consumer<Reply> answer) {
        if (!program.isAlive()) {
            return;
        }
        program.callback(() -> {
                    Run current = run;
                    if (current != null && current.executor.hasResumed()) {
                        current.memory.note(position);
                        Reply reply = current.memory.reply(request, current.lease.grant(request, standing()));
                        program.then(() -> answer.accept(reply));
                    }
                })
                .run();
    }
}
