package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.MoveSituation;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.runtime.Program;
import io.pgbaton.simulation.runtime.SeededRandom;

/// The single thread that changes the server's state. It evaluates the situation, executes the next move, and
/// repeats. The agent can be suspended or killed between any two steps of a move.
final class MoveExecutor {

    private static final long MILLION = 1_000_000L;
    private static final long CHECK_INTERVAL = 250 * MILLION;
    private static final long RETRY_DELAY = 500 * MILLION;
    private static final long CHECKPOINT_BYTES = SimulationSettings.MAXIMUM_LAG;

    private final AgentEnvironment env;
    private final SimulatedAgent agent;
    private final Program program;
    private final SimulatedPostgres server;
    private final FreezeHandler freezeHandler;
    private final SimulatedPromoter promoter;
    private final SimulatedRejoiner rejoiner;
    private final SynchronousSetUpdater commits;
    private final SimulatedLineage lineage;
    private final SimulatedWork work;
    private final SimulatedRetention retention;
    private final SimulatedSlots slots;
    private final SimulatedDetachment detachment;
    private boolean busy = true;
    private boolean wakeRequested;
    private boolean resumed;
    private boolean lapsing;
    private int rounds;
    private long fencedAt = Long.MIN_VALUE;
    private Term early = Term.NONE;

    MoveExecutor(AgentEnvironment env, SimulatedAgent agent, Program program) {
        this.env = env;
        this.agent = agent;
        this.program = program;
        this.server = env.host().server();
        this.work = new SimulatedWork(env, program);
        this.retention = new SimulatedRetention(env);
        this.slots = new SimulatedSlots(env, agent);
        this.detachment = new SimulatedDetachment(env, agent);
        this.freezeHandler = new FreezeHandler(env, agent, this, program);
        this.lineage = new SimulatedLineage(env, agent);
        this.promoter = new SimulatedPromoter(env, agent, this, program);
        this.rejoiner = new SimulatedRejoiner(env, agent, this, program);
        this.commits = new SynchronousSetUpdater(server, env.world().mutations());
    }

    /// Rule L7, at startup: resumes a valid lease, or fences an expired one and stops its server.
    void resumeLease(Runnable done) {
        Term expired = env.host().disk().detached ? Term.NONE : agent.lease().resume(agent.standing());
        if (expired.isAbove(Term.NONE)) {
            end(expired, () -> {
                resumed = true;
                done.run();
            });
        } else {
            resumed = true;
            done.run();
        }
    }

    boolean isRebuilding() {
        return rejoiner.isRebuilding();
    }

    boolean hasResumed() {
        return resumed;
    }

    void start() {
        busy = false;
        round();
    }

    void wake() {
        if (busy) {
            wakeRequested = true;
        } else {
            busy = true;
            program.then(this::round);
        }
    }

    /// Finishes the move and evaluates the situation again immediately.
    void done() {
        finish(0);
    }

    void failed() {
        finish(RETRY_DELAY);
    }

    void finish(long nanos) {
        busy = false;
        agent.observe();
        if (wakeRequested || nanos == 0) {
            wake();
        } else {
            waitFor(nanos);
        }
    }

    private void waitFor(long nanos) {
        int number = ++rounds;
        program.after(nanos, () -> {
            if (number == rounds && !busy) {
                wake();
            }
        });
    }

    private void round() {
        rounds++;
        agent.applyGuardFence();
        busy = true;
        wakeRequested = false;
        if (agent.isCaughtUp()
                && !env.host().disk().detached
                && !server.files().isRebuildIncomplete
                && server.hasPostmaster()) {
            server.files().signal = !env.world().mutations().has(Mutation.NO_SIGNAL_AT_REST) || server.inRecovery();
        }
        retention.maintain(agent.log().view());
        Assignment assignment = assignment();
        slots.maintain(assignment);
        MoveSituation situation = situation(assignment);
        Move move = env.world().mutations().nextMove(situation);
        if (move instanceof Move.Stay || move instanceof Move.Refuse) {
            detachment.maintain(assignment);
            freezeHandler.keepSession();
            lineage.update();
            if (agent.log().isSelfPrimary()) {
                commits.revertManualChange();
            }
            if (agent.observed().streams()) {
                rejoiner.onStreaming();
            }
            busy = false;
            if (wakeRequested) {
                wake();
            } else {
                waitFor(CHECK_INTERVAL);
            }
            return;
        }
        if (move instanceof Move.Fence || move instanceof Move.Start || move instanceof Move.Rejoin) {
            lineage.recordWritable();
        }
        if (move.adoptsView()
                && env.host().disk().view == null
                && !env.world().mutations().has(Mutation.FIRST_VIEW_NOT_STORED)) {
            agent.lease().storeView(agent.log().view());
        }
        env.world().observer().step(env.self().node(), move);
        // the agent may be suspended between choosing and executing
        program.then(() -> execute(move));
    }

    /// Returns the server incarnation of the connection that was opened in advance.
    int session() {
        return freezeHandler.session();
    }

    /// Returns the connection to use for a promotion.
    int sessionFor(int kept) {
        return env.world().mutations().has(Mutation.ANY_CONNECTION) ? freezeHandler.session() : kept;
    }

    private MoveSituation situation(Assignment assignment) {
        ObservedServer seen = agent.observed();
        long since =
                fencedAt == Long.MIN_VALUE ? Long.MAX_VALUE : (program.clock().nanos() - fencedAt) / MILLION;
        return new MoveSituation(
                assignment.mode(),
                agent.log(),
                agent.standing(),
                new MoveSituation.Lease(
                        agent.lease().clock(),
                        agent.lease().now(),
                        agent.lease().grants().isActive(agent.lease().now())),
                new MoveSituation.Server(
                        seen.state(),
                        seen.role(),
                        server.files().system,
                        new MoveSituation.Upstream(seen.upstream(), seen.streams(), seen.detachedMillis()),
                        true,
                        server.files().target != null
                                && env.world()
                                        .mutations()
                                        .seesRestore(agent.log().view())),
                new MoveSituation.AgentHistory(
                        agent.isCaughtUp(),
                        server.files().isRebuildIncomplete,
                        freezeHandler.answered(),
                        true,
                        since,
                        null,
                        agent.installation(),
                        agent.terms().offlineView()),
                agent.isStopping());
    }

    private Assignment assignment() {
        Assignment.Facts facts = new Assignment.Facts(
                agent.isCaughtUp(), agent.terms().offlineView(), env.host().disk().detached, false);
        return Assignment.of(agent.log(), agent.standing(), facts, () -> false);
    }

    private void execute(Move move) {
        switch (move) {
            case Move.Stay _, Move.Refuse _ -> done();
            case Move.Fence fence -> checkpointAndFence(fence);
            case Move.Start start -> rejoiner.start(start.source(), this::done, this::failed);
            case Move.Detach _ -> {
                env.host().disk().detached = true;
                env.host().disk().unconfirmed = false;
                env.host().disk().startedInBoot =
                        server.hasProcesses() ? env.host().disk().bootCount : 0;
                slots.reconcile(assignment());
                agent.lease().ended();
                server.files().signal =
                        server.files().signal && !agent.observed().runsAs(Role.PRIMARY);
                reportAndFinish();
            }
            case Move.Attach _ ->
                agent.lease().writeFile(() -> {
                    env.host().disk().detached = false;
                    reportAndFinish();
                });
            case Move.Stop _ -> {
                server.stopCleanly();
                agent.change(standing -> standing.withStopped(true), this::reportAndFinish);
            }

            case Move.Serve serve -> {
                agent.served(serve.order());
                if (serve.order().service().action() == ServiceAction.RESTART
                        && agent.observed().runsAs(Role.STANDBY)) {
                    // the next move starts it
                    server.stopCleanly();
                }
                done();
            }
            case Move.Resume _ -> agent.change(standing -> standing.withStopped(false), this::reportAndFinish);
            case Move.Freeze freeze -> freezeHandler.freeze(freeze);
            case Move.Promote promote -> promoter.promote(promote.command());
            case Move.Adopt adopt -> adopt(adopt);
            case Move.Follow follow -> rejoiner.follow(follow.upstream());
            case Move.Rejoin rejoin -> rejoiner.rejoin(rejoin.upstream());
            case Move.Clone clone ->
                agent.takeReinit().ifPresentOrElse(rejoiner::reinitialize, () -> rejoiner.copy(clone.upstream()));
        }
    }

    private void adopt(Move.Adopt adopt) {
        ClusterView view = agent.log().view();
        boolean leads = agent.log().isSelfPrimary() && view.term().equals(adopt.term());
        if (leads) {
            agent.lease().storeView(view);
        } else {
            // the setting has no effect on a standby
            commits.prepare(view);
        }
        if (leads && agent.lease().clock().isValid(agent.lease().now())) {
            agent.lease().lead(view);
            agent.lease().refreshFile();
        }
        boolean reportsView = !leads || commits.isActive(view);
        if (reportsView || adopt.term().isAbove(agent.standing().term())) {
            agent.change(
                    standing -> standing.adopt(adopt.term(), reportsView ? adopt.view() : standing.view()),
                    this::reportAndFinish);
        } else {
            finish(CHECK_INTERVAL);
        }
    }

    SynchronousSetUpdater commits() {
        return commits;
    }

    SimulatedWork work() {
        return work;
    }

    SimulatedLineage lineage() {
        return lineage;
    }

    private void reportAndFinish() {
        agent.beat();
        done();
    }

    /// The primary stays writable during the checkpoint before a switchover.
    private void checkpointAndFence(Move.Fence fence) {
        long bytes = fence.how() == Move.ShutdownMode.CLEAN ? CHECKPOINT_BYTES : 0;
        long began = program.clock().nanos();
        work.run(WorkProgress.Activity.CHECKPOINT, bytes, () -> server.isWritable() && isFenceRequested(), complete -> {
            if (program.clock().nanos() > began) {
                // a heartbeat between this checkpoint and the shutdown has no progress
                agent.beat();
            }
            if (complete || isFenceRequested()) {
                fence(fence);
            } else {
                failed();
            }
        });
    }

    private boolean isFenceRequested() {
        return agent.log().orders().pending(Decision.Fence.class).isPresent();
    }

    private void fence(Move.Fence fence) {
        if (env.world().mutations().has(Mutation.RELEASE_EARLY)) {
            early = fence.term();
            agent.beat();
        }
        switch (fence.how()) {
            case CLEAN, FAST -> shutDown(fence);
            case AT_ONCE -> end(fence.term(), this::reportAndFinish);
        }
    }

    private void shutDown(Move.Fence fence) {
        SeededRandom chance = env.world().chance();
        boolean completes =
                server.program().isRunning() && chance.percent(env.host().disk().cleanShutdownPercent);
        boolean handover = fence.how() == Move.ShutdownMode.CLEAN;
        Runnable stop = () -> {
            if (completes) {
                server.stopCleanly();
            }
            if (handover && !env.world().mutations().has(Mutation.FINAL_POSITION_NOT_REPORTED)) {
                if (server.hasProcesses()) {
                    server.kill();
                }
                agent.recordFinalPosition();
            }
            end(fence.term(), this::reportAndFinish);
        };
        if (handover) {
            work.runFor(WorkProgress.Activity.CHECKPOINT, chance.millis(20, 1_200), stop);
        } else {
            program.after(chance.millis(5, env.self().rules().fastShutdownTimeout()), stop);
        }
    }

    /// Rule L3: runs on a separate thread, so that a move in progress cannot delay it.
    void lapsed(Term term) {
        if (!lapsing) {
            env.world().observer().step(env.self().node(), new Move.Fence(term, Move.ShutdownMode.FAST, "lapsed"));
            lapsing = true;
            long duration = env.world().chance().millis(0, env.self().rules().fastShutdownTimeout());
            program.after(
                    duration,
                    () -> end(term, () -> {
                        lapsing = false;
                        agent.beat();
                        agent.wake();
                    }));
        }
    }

    /// Fences in this order: kill the processes, prevent a writable restart, persist the fence, and report it.
    void end(Term term, Runnable done) {
        program.then(() -> {
            server.kill();
            program.then(() -> {
                server.files().signal = !env.world().mutations().has(Mutation.NO_SIGNAL_AT_REST);
                agent.change(standing -> standing.fence(term), () -> {
                    fencedAt = program.clock().nanos();
                    agent.lease().ended();
                    agent.observe();
                    done.run();
                });
            });
        });
    }

    Term releasedEarly(NodeState standing) {
        return Term.highest(standing.fenced(), early);
    }
}
