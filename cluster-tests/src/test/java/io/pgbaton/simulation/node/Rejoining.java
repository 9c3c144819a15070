package io.pgbaton.simulation.node;

import io.pgbaton.agent.moves.Move;
import io.pgbaton.agent.moves.TimelineHistory;
import io.pgbaton.agent.remedy.Remedies;
import io.pgbaton.agent.remedy.Remedy;
import io.pgbaton.agent.remedy.StandbyDiagnosis;
import io.pgbaton.agent.remedy.TriedRemedies;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.server.SimulatedPostgres;
import io.pgbaton.simulation.time.Program;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Makes the server a standby of another node: with a reload if its WAL is part of that node's history, otherwise
/// with a rewind or a new base backup (rules F8, R2).
final class Rejoining {

    private static final long MILLION = 1_000_000L;
    private static final long POLL = 20 * MILLION;
    private static final long START_PATIENCE = 10_000 * MILLION;
    private static final long ATTACH_PATIENCE = 8_000 * MILLION;
    private static final long QUERY_PATIENCE = 2_000 * MILLION;

    private final AgentEnvironment around;
    private final SimulatedAgent agent;
    private final Moving moving;
    private final Program program;
    private final SimulatedPostgres server;
    private final Ancestry ancestry;
    private boolean rebuilding;
    private @Nullable Term clonedUnder;
    private long clonedAt;

    Rejoining(AgentEnvironment around, SimulatedAgent agent, Moving moving, Program program) {
        this.around = around;
        this.agent = agent;
        this.moving = moving;
        this.program = program;
        this.server = around.host().server();
        this.ancestry = moving.ancestry();
    }

    /// The data directory is not inspected while it is being replaced.
    boolean isRebuilding() {
        return rebuilding;
    }

    void start(Move.Source source, Runnable done, Runnable failed) {
        boolean inDoubt = source instanceof Move.From && ancestry.isInDoubt();
        startAs(inDoubt ? new Move.Nobody() : source, done, failed);
    }

    private void startAs(Move.Source source, Runnable done, Runnable failed) {
        switch (source) {
            case Move.AsConfigured _ -> {}
            case Move.Nobody _ -> server.files().upstream = null;
            case Move.From(NodeId upstream) -> server.files().upstream = upstream;
        }
        program.then(() -> {
            if (!server.start()) {
                failed.run();
                return;
            }
            awaitUp(
                    program.clock().nanos() + START_PATIENCE,
                    () -> {
                        agent.lookNow();
                        agent.beat();
                        done.run();
                    },
                    failed);
        });
    }

    private void awaitUp(long deadline, Runnable up, Runnable failed) {
        if (server.isUp()) {
            up.run();
        } else if (!server.hasProcesses() || program.clock().nanos() > deadline) {
            failed.run();
        } else {
            program.after(POLL, () -> awaitUp(deadline, up, failed));
        }
    }

    void follow(NodeId upstream) {
        comeBack(upstream, agent.urgency(), true);
    }

    void rejoin(NodeId upstream) {
        long urgency = agent.urgency();
        if (server.files().halfRebuilt) {
            source(upstream, urgency, source -> rebuild(upstream, source, urgency));
        } else if (server.isUp()) {
            comeBack(upstream, urgency, false);
        } else {
            start(new Move.Nobody(), () -> comeBack(upstream, urgency, false), moving::failed);
        }
    }

    void copy(NodeId upstream) {
        long urgency = agent.urgency();
        source(upstream, urgency, source -> rebuild(upstream, source, urgency));
    }

    private void comeBack(NodeId upstream, long urgency, boolean trusting) {
        source(upstream, urgency, source -> {
            ancestry.settle();
            Optional<ClusterView.Opened> taken = ancestry.taken(source.files(), trusting);
            taken.ifPresent(own -> around.world().notices().step(around.self().node(), own));
            StandbyDiagnosis finding = taken.<StandbyDiagnosis>map(
                            own -> new StandbyDiagnosis.Lost("taken", "timeline taken"))
                    .orElseGet(() -> found(upstream, source));
            carryOut(finding, new Way(upstream, source, urgency));
        });
    }

    private record Way(NodeId upstream, SimulatedPostgres source, long urgency) {}

    private StandbyDiagnosis found(NodeId upstream, SimulatedPostgres source) {
        FreezeAnswer.Position own = Electing.position(server.files());
        Optional<TimelineHistory.Divergence> divergence =
                Ancestry.history(source.files()).divergence(own.timeline(), own.furthest());
        if (divergence.isPresent()) {
            return new StandbyDiagnosis.Diverged(divergence.get(), own.timeline());
        }
        SimulatedPostgres sender = around.world().peers().server(upstream);
        return sender == null || sender.serves(server.files().log)
                ? new StandbyDiagnosis.Fits()
                : new StandbyDiagnosis.Lost("WAL recycled", "WAL recycled");
    }

    private void carryOut(StandbyDiagnosis finding, Way way) {
        boolean lately = agent.log().view().term().equals(clonedUnder);
        long since = lately ? (program.clock().nanos() - clonedAt) / MILLION : Long.MAX_VALUE;
        switch (Remedies.next(finding, around.host().disk().tried, new Remedies.Means(true, "data", since))) {
            case Remedy.Follow _ -> attach(way.upstream(), way.urgency());
            case Remedy.FollowFirst(NodeId primary, String _) -> attach(primary, way.urgency());
            case Remedy.Rewind _ -> {
                if (!around.world().mutations().has(Mutation.REWIND_BELIEVED)) {
                    around.host().disk().tried = around.host().disk().tried.rewindOf(finding);
                }
                stopped(() -> rewind(way));
            }
            case Remedy.CloneAnew _ -> stopped(() -> rebuild(way.upstream(), way.source(), way.urgency()));
            case Remedy.Wait _, Remedy.AskPerson _ -> moving.failed();
        }
    }

    /// A rewind that found nothing to do has changed nothing, so the result is checked.
    private void rewind(Way way) {
        if (!around.host().disk().idleRewind) {
            rebuild(way.upstream(), way.source(), way.urgency());
        } else if (around.world().mutations().has(Mutation.REWIND_BELIEVED)) {
            startAs(new Move.From(way.upstream()), () -> attach(way.upstream(), way.urgency()), moving::failed);
        } else {
            carryOut(new StandbyDiagnosis.Lost("no rewind", "pg_rewind changed nothing"), way);
        }
    }

    /// Clears the attempted remedies, because the server is streaming.
    void arrived() {
        around.host().disk().tried = TriedRemedies.NOTHING;
    }

    /// Queries the primary's timeline history. The wait is interrupted when an election opens.
    private void source(NodeId upstream, long urgency, Consumer<SimulatedPostgres> then) {
        ClusterView view = agent.log().view();
        NodeId primary = view.primary().orElse(upstream);
        boolean[] answered = {false};
        String there = around.world().peers().place(primary);
        around.world().network().stream(around.host().place(), there, () -> {
            SimulatedPostgres source = around.world().peers().server(primary);
            if (source != null && source.isUp() && source.program().isRunning()) {
                around.world().network().stream(there, around.host().place(), program.taking(() -> {
                    if (!answered[0]) {
                        answered[0] = true;
                        then.accept(source);
                    }
                }));
            }
        });
        giveWay(urgency, program.clock().nanos() + QUERY_PATIENCE, answered);
    }

    private void giveWay(long urgency, long deadline, boolean[] answered) {
        program.after(POLL, () -> {
            if (answered[0]) {
                return;
            }
            if (agent.urgency() != urgency) {
                answered[0] = true;
                moving.done();
            } else if (program.clock().nanos() > deadline) {
                answered[0] = true;
                moving.failed();
            } else {
                giveWay(urgency, deadline, answered);
            }
        });
    }

    private void stopped(Runnable then) {
        server.stopCleanly();
        program.after(around.world().chance().millis(20, 200), () -> {
            if (server.hasProcesses()) {
                moving.failed();
            } else {
                then.run();
            }
        });
    }

    /// Runs `pg_rewind`, or a base backup where a rewind would find nothing to do (rule R4). The data directory is
    /// incomplete in the meantime.
    private void rebuild(NodeId upstream, SimulatedPostgres source, long urgency) {
        if (server.hasProcesses()) {
            moving.failed();
            return;
        }
        server.files().halfRebuilt = true;
        ancestry.forget();
        rebuilding = true;
        program.after(around.world().chance().millis(100, 1500), () -> {
            rebuilding = false;
            if (!source.isUp() || !source.program().isRunning()) {
                moving.failed();
                return;
            }
            server.files().become(source.files());
            around.host().disk().tried = around.host().disk().tried.anotherClone();
            clonedUnder = agent.log().view().term();
            clonedAt = program.clock().nanos();
            startAs(new Move.From(upstream), () -> attach(upstream, urgency), moving::failed);
        });
    }

    private void attach(NodeId upstream, long urgency) {
        if (!server.isUp()) {
            moving.failed();
            return;
        }
        server.follow(upstream);
        awaitAttached(urgency, program.clock().nanos() + ATTACH_PATIENCE);
    }

    private void awaitAttached(long urgency, long deadline) {
        if (agent.urgency() != urgency) {
            moving.done();
        } else if (agent.lookNow().streams()) {
            arrived();
            ClusterView view = agent.log().view();
            agent.change(standing -> standing.adopt(view.term(), view.version()), () -> {
                agent.beat();
                moving.done();
            });
        } else if (program.clock().nanos() > deadline) {
            moving.failed();
        } else {
            program.after(POLL, () -> awaitAttached(urgency, deadline));
        }
    }
}
