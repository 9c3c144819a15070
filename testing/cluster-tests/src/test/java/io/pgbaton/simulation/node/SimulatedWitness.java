package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.decide.WitnessStep;
import io.pgbaton.agent.lease.FreezeReply;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import io.pgbaton.simulation.kafka.KafkaLink;
import io.pgbaton.simulation.kafka.TopicReader;
import io.pgbaton.simulation.runtime.Program;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A simulated witness. It reads the decision log, issues grants, and executes the steps that [WitnessStep]
/// chooses.
public final class SimulatedWitness implements AgentEnvironment.Grantor {

    private static final long MILLION = 1_000_000L;
    private static final long REPORT_TIMEOUT = 1_500 * MILLION;
    private static final long STEP_EVERY = 20 * MILLION;
    private static final int BEATS_PER_DESCRIPTION = 20;

    private final AgentEnvironment.Self self;
    private final KafkaLink link;
    private final NodeDisk disk;
    private final Mutations mutations;
    private final SimulatedPrimaryWatch watch;
    private final Program program;
    private @Nullable Run run;

    public SimulatedWitness(AgentEnvironment.Self self, KafkaLink link, NodeDisk disk, AgentEnvironment.World world) {
        this.self = self;
        this.link = link;
        this.disk = disk;
        this.mutations = world.mutations();
        this.watch = new SimulatedPrimaryWatch(self.node(), world);
        this.program = link.program();
    }

    public NodeId node() {
        return self.node();
    }

    public NodeDisk disk() {
        return disk;
    }

    public void stop() {
        program.kill();
    }

    public void start() {
        program.kill();
        program.start();
        Run fresh = new Run();
        run = fresh;
        fresh.connect();
        fresh.beatPeriodically();
        fresh.stepPeriodically();
    }

    @Override
    public void onGrantRequest(Grants.Request request, @Nullable PrimaryPosition position, Consumer<Reply> answer) {
        Run current = run;
        if (current != null && program.isAlive()) {
            program.callback(() -> answer.accept(current.grant(request, position)))
                    .run();
        }
    }

    private long now() {
        return (program.clock().nanos() + MILLION - 1) / MILLION;
    }

    private void report(Report report) {
        link.deliver(() -> link.kafka().append(report), REPORT_TIMEOUT, _ -> {});
    }

    /// The state of one run of the process.
    private final class Run {

        private final String boot =
                new Boot(String.valueOf(disk.configured.installation()), program.incarnation(), "host").written();
        private final NodeMemory memory = new NodeMemory(disk, mutations);
        private DecisionLog log = DecisionLog.unread(self.cluster(), self.node());
        private final long startedAt = now();
        private Grants grants = Grants.atStart(self.rules(), now());
        private @Nullable TopicReader<Decision> reader;
        private int end;
        private boolean caughtUp;
        private long sequence;
        private long answered;

        void connect() {
            if (reader != null) {
                return;
            }
            link.request(() -> link.kafka().decisions().end(), found -> {
                if (reader == null) {
                    end = found;
                    reader = new TopicReader<>(link, link.kafka().decisions(), 0, this::read);
                    reader.start();
                    read();
                }
            });
            program.after(500 * MILLION, this::connect);
        }

        private void read() {
            TopicReader<Decision> from = Objects.requireNonNull(reader);
            from.poll(decision -> log = log.read(decision), () -> log = log.markedLost());
            if (!caughtUp && from.position() >= end) {
                caughtUp = true;
                memory.caughtUp(log);
            }
        }

        Reply grant(Grants.Request request, @Nullable PrimaryPosition position) {
            memory.note(position);
            Grants.Response answer = grants.evaluate(request, disk.standing, false, self.rules(), now());
            grants = answer.updated();
            return memory.reply(request, answer.granted());
        }

        void beatPeriodically() {
            if (sequence % BEATS_PER_DESCRIPTION <= 1) {
                report(new NodeDescribed(self.cluster(), self.node(), boot, disk.configured, null, null));
            }
            memory.upkeep(log, beat(), false, now()).ifPresent(SimulatedWitness.this::report);
            program.after(self.rules().heartbeat() * MILLION, this::beatPeriodically);
        }

        private Heartbeat beat() {
            NodeState standing = disk.standing;
            Heartbeat heartbeat = new Heartbeat(
                    self.cluster(),
                    self.node(),
                    new Heartbeat.Beat(boot, ++sequence, self.rules().heartbeat()),
                    new Heartbeat.Standing(standing.term(), standing.promised(), standing.fenced(), standing.view()),
                    new Heartbeat.Server(ServerState.RUNNING, Role.WITNESS, null, null, null),
                    watch.sight(log.view()));
            report(heartbeat);
            return heartbeat;
        }

        void stepPeriodically() {
            switch (caughtUp ? WitnessStep.next(log, disk.standing, answered) : new WitnessStep.Idle()) {
                case WitnessStep.Idle _ -> {}
                case WitnessStep.Adopt(Term term, long view) -> disk.standing = disk.standing.adopt(term, view);
                case WitnessStep.Respond(Decision.Freeze election, long asked) -> answer(election, asked);
            }
            program.after(STEP_EVERY, this::stepPeriodically);
        }

        private void answer(Decision.Freeze election, long asked) {
            Grants binding = mutations.has(Mutation.WITNESS_IGNORES_GRANT)
                    ? Grants.NONE
                    : grants.coveringStart(startedAt, self.rules(), log.view());
            FreezeReply reply = FreezeReply.to(
                    election,
                    disk.standing,
                    new FreezeReply.LeaseContext(binding, LeaseClock.none(self.rules())),
                    null,
                    now());
            if (reply instanceof FreezeReply.Alive) {
                return;
            }
            if (reply instanceof FreezeReply.Promise) {
                disk.standing = disk.standing.promise(election.term());
            }
            answered = asked;
            report(FreezeAnswer.ofWitness(self.cluster(), self.node(), election.term(), memory.position()));
            beat();
        }
    }
}
