package io.pgbaton.simulation.node;

import io.pgbaton.agent.lease.Standing;
import io.pgbaton.agent.moves.Move;
import io.pgbaton.agent.moves.MoveSituation;
import io.pgbaton.agent.moves.Reconciler;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.server.SimulatedPostgres;
import io.pgbaton.simulation.time.Program;

/// The single thread that changes the server's state. It evaluates the situation, executes the next move, and
/// repeats. The agent can be suspended or killed between any two steps of a move.
final class Moving {

    private static final long MILLION = 1_000_000L;
    private static final long LOOK_AGAIN = 250 * MILLION;
    private static final long FAILED = 500 * MILLION;

    private final AgentEnvironment around;
    private final SimulatedAgent agent;
    private final Program program;
    private final SimulatedPostgres server;
    private final Electing electing;
    private final Promoting promoting;
    private final Rejoining rejoining;
    private final CommitWishes commits;
    private final Ancestry ancestry;
    private boolean busy = true;
    private boolean rung;
    private boolean cameBack;
    private boolean lapsing;
    private int rounds;
    private long gaveUp = Long.MIN_VALUE;
    private Term early = Term.NONE;

    Moving(AgentEnvironment around, SimulatedAgent agent, Program program) {
        this.around = around;
        this.agent = agent;
        this.program = program;
        this.server = around.host().server();
        this.electing = new Electing(around, agent, this, program);
        this.ancestry = new Ancestry(around, agent);
        this.promoting = new Promoting(around, agent, this, program);
        this.rejoining = new Rejoining(around, agent, this, program);
        this.commits = new CommitWishes(server, around.world().mutations());
    }

    /// Rule L7, at startup: resumes a valid lease, or fences an expired one and stops its server.
    void comeBack(Runnable done) {
        Term over = agent.lease().resume(agent.standing());
        if (over.isAbove(Term.NONE)) {
            end(over, () -> {
                cameBack = true;
                done.run();
            });
        } else {
            cameBack = true;
            done.run();
        }
    }

    boolean isRebuilding() {
        return rejoining.isRebuilding();
    }

    boolean hasComeBack() {
        return cameBack;
    }

    void start() {
        busy = false;
        round();
    }

    void ring() {
        if (busy) {
            rung = true;
        } else {
            busy = true;
            program.then(this::round);
        }
    }

    /// Finishes the move and evaluates the situation again immediately.
    void done() {
        again(0);
    }

    void failed() {
        again(FAILED);
    }

    void again(long nanos) {
        busy = false;
        agent.lookNow();
        if (rung || nanos == 0) {
            ring();
        } else {
            waitFor(nanos);
        }
    }

    private void waitFor(long nanos) {
        int number = ++rounds;
        program.after(nanos, () -> {
            if (number == rounds && !busy) {
                ring();
            }
        });
    }

    private void round() {
        rounds++;
        agent.heedGuard();
        busy = true;
        rung = false;
        if (agent.isCaughtUp() && !server.files().halfRebuilt && server.hasPostmaster()) {
            server.files().signal = !around.world().mutations().has(Mutation.NO_SIGNAL_AT_REST) || server.inRecovery();
        }
        Move move = Reconciler.next(situation());
        if (move instanceof Move.Stay || move instanceof Move.Refuse) {
            electing.keepSession();
            ancestry.keepUp();
            if (agent.seen().streams()) {
                rejoining.arrived();
            }
            busy = false;
            if (rung) {
                ring();
            } else {
                waitFor(LOOK_AGAIN);
            }
            return;
        }
        if (move instanceof Move.Fence || move instanceof Move.Start || move instanceof Move.Rejoin) {
            ancestry.witness();
        }
        around.world().notices().step(around.self().node(), move);
        // the agent may be suspended between choosing and executing
        program.then(() -> make(move));
    }

    /// Returns the server incarnation of the connection that was opened in advance.
    int session() {
        return electing.session();
    }

    /// Returns the connection to use for a promotion.
    int sessionFor(int kept) {
        return around.world().mutations().has(Mutation.ANY_CONNECTION) ? electing.session() : kept;
    }

    private MoveSituation situation() {
        Seen seen = agent.seen();
        long since =
                gaveUp == Long.MIN_VALUE ? Long.MAX_VALUE : (program.clock().nanos() - gaveUp) / MILLION;
        return new MoveSituation(
                agent.log(),
                agent.standing(),
                new MoveSituation.Lease(
                        agent.lease().clock(),
                        agent.lease().now(),
                        agent.lease().grants().runs(agent.lease().now())),
                new MoveSituation.Server(
                        seen.state(),
                        seen.role(),
                        server.files().system,
                        new MoveSituation.Upstream(seen.upstream(), seen.streams(), seen.detachedMillis())),
                new MoveSituation.Past(
                        agent.isCaughtUp(),
                        server.files().halfRebuilt,
                        electing.answered(),
                        true,
                        since,
                        null,
                        agent.installation()));
    }

    private void make(Move move) {
        switch (move) {
            case Move.Stay _, Move.Refuse _ -> done();
            case Move.Fence fence -> fence(fence);
            case Move.Start start -> rejoining.start(start.source(), this::done, this::failed);
            case Move.Stop _ -> {
                server.stopCleanly();
                agent.change(standing -> standing.rest(true), this::spoken);
            }
            // irrelevant to the rules, because the server stays up
            case Move.Serve serve -> {
                agent.served(serve.order());
                done();
            }
            case Move.Resume _ -> agent.change(standing -> standing.rest(false), this::spoken);
            case Move.Freeze freeze -> electing.freeze(freeze);
            case Move.Promote promote -> promoting.promote(promote.command());
            case Move.Adopt adopt -> adopt(adopt);
            case Move.Follow follow -> rejoining.follow(follow.upstream());
            case Move.Rejoin rejoin -> rejoining.rejoin(rejoin.upstream());
            case Move.Clone clone -> rejoining.copy(clone.upstream());
        }
    }

    private void adopt(Move.Adopt adopt) {
        ClusterView view = agent.log().view();
        boolean leads = agent.log().iAmPrimary() && view.term().equals(adopt.term());
        if (leads) {
            agent.lease().keep(view);
        } else {
            // the setting has no effect on a standby
            commits.prepare(view);
        }
        if (leads && agent.lease().clock().holds(agent.lease().now())) {
            agent.lease().lead(view);
            agent.lease().keepFile();
        }
        boolean names = !leads || commits.areMet(view);
        if (names || adopt.term().isAbove(agent.standing().term())) {
            agent.change(
                    standing -> standing.adopt(adopt.term(), names ? adopt.view() : standing.view()), this::spoken);
        } else {
            again(LOOK_AGAIN);
        }
    }

    CommitWishes commits() {
        return commits;
    }

    Ancestry ancestry() {
        return ancestry;
    }

    private void spoken() {
        agent.beat();
        done();
    }

    private void fence(Move.Fence fence) {
        if (around.world().mutations().has(Mutation.RELEASE_EARLY)) {
            early = fence.term();
            agent.beat();
        }
        switch (fence.how()) {
            case CLEAN, FAST -> {
                boolean stopped =
                        server.program().isRunning() && around.world().chance().percent(90);
                long takes = fence.how() == Move.How.CLEAN
                        ? around.world().chance().millis(20, 1_200)
                        : around.world()
                                .chance()
                                .millis(5, around.self().rules().fastAttempt());
                program.after(takes, () -> {
                    if (stopped) {
                        server.stopCleanly();
                    }
                    end(fence.term(), this::spoken);
                });
            }
            case AT_ONCE -> end(fence.term(), this::spoken);
        }
    }

    /// Rule L3: runs on a separate thread, so that a move in progress cannot delay it.
    void lapsed(Term term) {
        if (!lapsing) {
            around.world().notices().step(around.self().node(), new Move.Fence(term, Move.How.FAST, "lapsed"));
            lapsing = true;
            long takes = around.world().chance().millis(0, around.self().rules().fastAttempt());
            program.after(
                    takes,
                    () -> end(term, () -> {
                        lapsing = false;
                        agent.beat();
                        agent.ring();
                    }));
        }
    }

    /// Fences in this order: kill the processes, prevent a writable restart, persist the fence, and report it.
    void end(Term term, Runnable done) {
        program.then(() -> {
            server.kill();
            program.then(() -> {
                server.files().signal = !around.world().mutations().has(Mutation.NO_SIGNAL_AT_REST);
                agent.change(standing -> standing.fence(term), () -> {
                    gaveUp = program.clock().nanos();
                    agent.lease().ended();
                    agent.lookNow();
                    done.run();
                });
            });
        });
    }

    Term releasedEarly(Standing standing) {
        return Term.highest(standing.fenced(), early);
    }
}
