package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.PromotionStep;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.postgres.Wal;
import io.pgbaton.simulation.runtime.Program;

/// Executes one promotion, step by step, as [PromotionStep] decides. The agent can be suspended between any two
/// steps.
final class SimulatedPromoter {

    private static final long MILLION = 1_000_000L;
    private static final long POLL_INTERVAL = 10 * MILLION;
    private static final long CLAIM_TIMEOUT = 6_000 * MILLION;
    private static final long PROMOTE_TIMEOUT = 8_000 * MILLION;

    private final AgentEnvironment env;
    private final SimulatedAgent agent;
    private final MoveExecutor executor;
    private final Program program;
    private final SimulatedPostgres server;

    SimulatedPromoter(AgentEnvironment env, SimulatedAgent agent, MoveExecutor executor, Program program) {
        this.env = env;
        this.agent = agent;
        this.executor = executor;
        this.program = program;
        this.server = env.host().server();
    }

    void promote(Decision.Promote command) {
        // rule L6: the connection is opened before the first step
        if (!server.isUp() || !server.program().isRunning()) {
            executor.failed();
            return;
        }
        new Attempt(command, executor.session(), program.clock().nanos() + CLAIM_TIMEOUT).step();
    }

    private final class Attempt {
        private final Decision.Promote command;
        private final int session;
        private long deadline;
        /// The number of WAL tails whose source has responded or timed out.
        private int responded;
        private PromotionStep.Progress progress = PromotionStep.Progress.NONE.withHook(
                env.host().disk().prePromoteSucceeds == null ? PromotionStep.Hook.PASSED : PromotionStep.Hook.PENDING);

        Attempt(Decision.Promote command, int session, long deadline) {
            this.command = command;
            this.session = session;
            this.deadline = deadline;
        }

        void step() {
            boolean connected = server.isUp() && server.program().incarnation() == session;
            boolean writable = connected && server.program().isRunning() && !server.inRecovery();
            if (!connected && !progress.called()) {
                executor.failed();
                return;
            }
            if (progress.called() && !env.world().mutations().has(Mutation.FIXED_PROMOTE_TIMEOUT)) {
                // rule F9: the timeout counts from the last progress of replay
                deadline = Math.max(
                        deadline, program.clock().nanos() - server.replay().idleNanos() + PROMOTE_TIMEOUT);
            }
            progress = progress.withObservation(
                    writable, !connected || program.clock().nanos() > deadline);
            PromotionStep next = PromotionStep.next(command, snapshot(), progress);
            // the agent may also be suspended between choosing and executing
            if (!(next instanceof PromotionStep.Await)) {
                env.world().observer().step(env.self().node(), next);
            }
            program.then(() -> execute(next));
        }

        private PromotionStep.Snapshot snapshot() {
            return new PromotionStep.Snapshot(
                    agent.log(),
                    agent.standing(),
                    agent.lease().clock(),
                    agent.lease().now());
        }

        private void execute(PromotionStep step) {
            switch (step) {
                case PromotionStep.Refuse _, PromotionStep.Fail _ -> executor.failed();
                case PromotionStep.Yield _ -> {
                    agent.lease().abandonUnstartedLease();
                    executor.done();
                }
                case PromotionStep.FetchTail(Decision.Tail tail) -> fetch(tail);
                case PromotionStep.Accept _ -> accept();
                // a separate thread sends the claim when it is due
                case PromotionStep.Claim _, PromotionStep.Await _ -> program.after(POLL_INTERVAL, this::step);
                case PromotionStep.Arm _ -> arm();
                case PromotionStep.RunHook _ -> program.after(20 * POLL_INTERVAL, this::endHook);
                case PromotionStep.Call _ -> call();
                case PromotionStep.Done _ -> done();
                case PromotionStep.Abandon _ ->
                    executor.end(command.term(), () -> {
                        agent.beat();
                        executor.failed();
                    });
            }
        }

        /// Rule F5: the first commit already waits for the view's synchronous set.
        private void accept() {
            if (!progress.writable()) {
                executor.commits().prepare(agent.log().view());
            }
            if (progress.writable() || executor.commits().isPrepared(agent.log().view())) {
                env.host().disk().replaced = false;
                agent.change(standing -> standing.promise(command.term()), this::lead);
            } else {
                program.after(POLL_INTERVAL, this::step);
            }
        }

        private void lead() {
            agent.lease().lead(agent.log().view());
            step();
        }

        private void arm() {
            boolean alreadyWritable = progress.writable();
            if (!alreadyWritable) {
                executor.lineage().recordAttempt(command.term());
            }
            // rule F10: commits may still wait for the set of the older view
            agent.change(
                    standing -> standing.adopt(command.term(), alreadyWritable ? standing.view() : command.basedOn()),
                    () -> agent.lease().writeFile(this::armed));
        }

        private void endHook() {
            boolean failed = Boolean.FALSE.equals(env.host().disk().prePromoteSucceeds)
                    && !env.world().mutations().has(Mutation.HOOK_IGNORED);
            progress = progress.withHook(failed ? PromotionStep.Hook.FAILED : PromotionStep.Hook.PASSED);
            step();
        }

        private void armed() {
            progress = progress.armedFor(command.term());
            step();
        }

        private void call() {
            env.world().observer().promoting(env.self().node(), command.term(), command.basedOn());
            program.then(() -> {
                server.promote(executor.sessionFor(session));
                progress = progress.withCall();
                deadline = program.clock().nanos() + PROMOTE_TIMEOUT;
                step();
            });
        }

        private void done() {
            server.files().signal = true;
            agent.observe();
            agent.beat();
            executor.lineage().settle();
            executor.done();
        }

        /// Rule F5a: another member's agent serves the WAL from disk, whether or not its server runs.
        private void fetch(Decision.Tail tail) {
            int number = progress.tails().size();
            program.after(tail.timeoutMillis() * MILLION, () -> {
                if (responded == number) {
                    responded++;
                    finishFetch(false);
                }
            });
            String peerAddress = env.world().peers().address(tail.from());
            env.world().network().stream(env.host().address(), peerAddress, () -> {
                SimulatedAgent old = env.world().peers().agent(tail.from());
                SimulatedPostgres lost = env.world().peers().server(tail.from());
                if (old == null
                        || lost == null
                        || !old.program().isRunning()
                        || lost.files().isRebuildIncomplete
                        || !old.servesWal()) {
                    return;
                }
                Wal log = lost.files().wal;
                env.world().network().stream(
                        peerAddress, env.host().address(), program.callback(() -> download(tail, number, log)));
            });
        }

        /// The download continues for as long as the old primary's agent delivers.
        private void download(Decision.Tail tail, int number, Wal log) {
            if (responded != number) {
                return;
            }
            responded++;
            long limit = env.world().mutations().has(Mutation.FIXED_TAIL_TIMEOUT)
                    ? program.clock().nanos() + tail.timeoutMillis() * MILLION
                    : Long.MAX_VALUE;
            executor.work()
                    .run(
                            WorkProgress.Activity.WAL_TAIL,
                            log.end() - server.files().written(),
                            () -> delivers(tail.from())
                                    && program.clock().nanos() < limit
                                    && !agent.log().supersedes(command.term()),
                            complete -> finishFetch(complete && append(tail.from(), log)));
        }

        private boolean delivers(NodeId source) {
            SimulatedAgent old = env.world().peers().agent(source);
            return old != null
                    && old.program().isRunning()
                    && env.world()
                            .network()
                            .carries(
                                    env.world().peers().address(source),
                                    env.host().address());
        }

        private boolean append(NodeId source, Wal log) {
            Wal own = server.files().wal;
            if (!server.inRecovery() || log.timeline() != own.timeline()) {
                return false;
            }
            if (log.contains(own)) {
                server.appendTail(log);
                env.world().observer().rescued(env.self().node(), source, command.term(), log);
                if (log != own && !env.world().mutations().has(Mutation.PROMISE_NOT_REPEATED)) {
                    repeatPromise(log);
                }
            }
            return log.contains(own) || own.contains(log);
        }

        private void repeatPromise(Wal log) {
            FreezeAnswer.Position end = new FreezeAnswer.Position(
                    new Timeline(log.timeline()), new Lsn(log.end()), new Lsn(server.applied()));
            agent.answer(FreezeAnswer.promised(command.cluster(), command.node(), command.term(), end));
        }

        /// Continues when the tail has arrived or the fetch has failed.
        private void finishFetch(boolean complete) {
            progress = progress.withTail(complete);
            deadline = program.clock().nanos() + CLAIM_TIMEOUT;
            step();
        }
    }
}
