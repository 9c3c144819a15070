package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.CopyRules;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.Repair;
import io.pgbaton.agent.decide.RepairAttempts;
import io.pgbaton.agent.decide.RepairPolicy;
import io.pgbaton.agent.decide.StandbyDiagnosis;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.decide.WalEnd;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.runtime.Program;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Makes the server a standby of another node: with a reload if its WAL is part of that node's history, otherwise
/// with a rewind or a new base backup (rules F8, R2).
final class SimulatedRejoiner {

    private static final long MILLION = 1_000_000L;
    private static final long POLL = 20 * MILLION;
    private static final long START_TIMEOUT = 10_000 * MILLION;
    private static final long ATTACH_TIMEOUT = 8_000 * MILLION;
    private static final long QUERY_TIMEOUT = 2_000 * MILLION;
    private static final long DATABASE_BYTES = 3 * SimulationSettings.MAXIMUM_LAG;

    private final AgentEnvironment env;
    private final SimulatedAgent agent;
    private final MoveExecutor executor;
    private final Program program;
    private final SimulatedPostgres server;
    private final SimulatedLineage lineage;
    private boolean rebuilding;
    private @Nullable Term clonedUnder;
    private long clonedAt;

    SimulatedRejoiner(AgentEnvironment env, SimulatedAgent agent, MoveExecutor executor, Program program) {
        this.env = env;
        this.agent = agent;
        this.executor = executor;
        this.program = program;
        this.server = env.host().server();
        this.lineage = executor.lineage();
    }

    /// The data directory is not inspected while it is being replaced.
    boolean isRebuilding() {
        return rebuilding;
    }

    void start(Move.Source source, Runnable done, Runnable failed) {
        boolean inDoubt = source instanceof Move.From && lineage.isInDoubt();
        startAs(inDoubt ? new Move.NoUpstream() : source, done, failed);
    }

    private void startAs(Move.Source source, Runnable done, Runnable failed) {
        switch (source) {
            case Move.AsConfigured _ -> {}
            case Move.NoUpstream _ -> server.files().upstream = null;
            case Move.From(NodeId upstream) -> server.files().upstream = upstream;
        }
        program.then(() -> {
            if (!server.start()) {
                failed.run();
                return;
            }
            awaitUp(
                    program.clock().nanos() + START_TIMEOUT,
                    () -> {
                        agent.observe();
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
        reattach(upstream, agent.interruptions(), true);
    }

    void rejoin(NodeId upstream) {
        long interruptions = agent.interruptions();
        if (server.files().isRebuildIncomplete) {
            source(upstream, interruptions, source -> rebuild(upstream, source, interruptions));
        } else if (server.isStarting()
                && server.files().lacksWal()
                && !env.world().mutations().has(Mutation.STUCK_START_IGNORED)) {
            StandbyDiagnosis stuck = new StandbyDiagnosis.Lost("WAL recycled", "recovery needs recycled WAL");
            source(upstream, interruptions, source -> applyRemedy(stuck, new Target(upstream, source, interruptions)));
        } else if (server.isUp()) {
            reattach(upstream, interruptions, false);
        } else {
            start(new Move.NoUpstream(), () -> reattach(upstream, interruptions, false), executor::failed);
        }
    }

    void copy(NodeId upstream) {
        long interruptions = agent.interruptions();
        source(upstream, interruptions, source -> rebuild(upstream, source, interruptions));
    }

    /// Runs `pgbaton node reinit`. The old data stays until the copy is complete.
    void reinitialize(Decision.Clone command) {
        source(command.upstream(), agent.interruptions(), source -> {
            if (!mayReplace(command, source) || !source.isWritable()) {
                executor.done();
                return;
            }
            int incarnation = source.program().incarnation();
            rebuilding = true;
            server.kill();
            executor.work()
                    .run(WorkProgress.Activity.CLONE, DATABASE_BYTES, () -> mayReplace(command, source), complete -> {
                        rebuilding = false;
                        if (complete
                                && source.program().incarnation() == incarnation
                                && !server.hasProcesses()
                                && !env.host().disk().full) {
                            lineage.forget();
                            source.files().flush();
                            install(source.files());
                        }
                        executor.done();
                    });
        });
    }

    /// Restores the node's backup if it has one of this history, and otherwise copies `source`.
    private void install(DataFiles source) {
        NodeDisk disk = env.host().disk();
        DataFiles backup = disk.backup;
        disk.backup = null;
        disk.replaced = true;
        boolean usable = backup != null && backup.system.equals(source.system) && source.wal.contains(backup.wal);
        server.files().replaceWith(backup != null && usable ? backup : source);
    }

    private boolean mayReplace(Decision.Clone command, SimulatedPostgres source) {
        String own = env.host().address();
        String peer = env.world().peers().address(source.node());
        boolean writable = source.isWritable()
                && env.world().network().carries(own, peer)
                && env.world().network().carries(peer, own);
        Mutations mutations = env.world().mutations();
        boolean seen = writable && !mutations.has(Mutation.REINIT_ENDS_AT_ANY_ELECTION);
        boolean continues = mutations.has(Mutation.REINIT_IGNORES_ELECTION)
                || CopyRules.objection(agent.log(), command, _ -> seen).isEmpty();
        if (!continues && rebuilding && writable && agent.log().view().isPrimary(source.node())) {
            env.world().observer().copyAbandoned(server.node(), source.node());
        }
        return continues;
    }

    private void reattach(NodeId upstream, long interruptions, boolean trusting) {
        source(upstream, interruptions, source -> {
            lineage.settle();
            Optional<ClusterView.Opened> taken = lineage.conflictingTimeline(source.files(), trusting);
            taken.ifPresent(own -> env.world().observer().step(env.self().node(), own));
            StandbyDiagnosis finding = taken.<StandbyDiagnosis>map(
                            own -> new StandbyDiagnosis.Lost("taken", "timeline taken"))
                    .orElseGet(() -> diagnose(upstream, source));
            applyRemedy(finding, new Target(upstream, source, interruptions));
        });
    }

    private record Target(NodeId upstream, SimulatedPostgres source, long interruptions) {}

    private StandbyDiagnosis diagnose(NodeId upstream, SimulatedPostgres source) {
        FreezeAnswer.Position own = WalEnd.lowerBound(server.reportedWal(), null);
        // rule R2: only complete records count
        Lsn end = env.world().mutations().has(Mutation.PARTIAL_RECORD_DIVERGES)
                ? own.furthest()
                : new Lsn(server.files().wal.end());
        Optional<TimelineHistory.Divergence> divergence =
                SimulatedLineage.history(source.files()).divergence(own.timeline(), end);
        if (divergence.isPresent()) {
            return new StandbyDiagnosis.Diverged(divergence.get(), own.timeline());
        }
        SimulatedPostgres sender = env.world().peers().server(upstream);
        return sender == null || sender.serves(server.files().wal)
                ? new StandbyDiagnosis.Compatible()
                : new StandbyDiagnosis.Lost("WAL recycled", "WAL recycled");
    }

    private void applyRemedy(StandbyDiagnosis finding, Target target) {
        if (agent.interruptions() != target.interruptions() && !(finding instanceof StandbyDiagnosis.Compatible)) {
            executor.done();
            return;
        }
        boolean recently = agent.log().view().term().equals(clonedUnder);
        long since = recently ? (program.clock().nanos() - clonedAt) / MILLION : Long.MAX_VALUE;
        Repair repair =
                RepairPolicy.next(finding, env.host().disk().tried, new RepairPolicy.Options(true, "data", since));
        if ((repair instanceof Repair.Rewind || repair instanceof Repair.Reclone)
                && target.source().inRecovery()) {
            executor.failed();
            return;
        }
        env.world().observer().repairing(server, target.source(), repair);
        switch (repair) {
            case Repair.Follow _ -> attach(target.upstream(), target.interruptions());
            case Repair.FollowPrimaryFirst(NodeId primary, String _) -> attach(primary, target.interruptions());
            case Repair.Rewind _ -> {
                if (!env.world().mutations().has(Mutation.REWIND_BELIEVED)) {
                    env.host().disk().tried = env.host().disk().tried.withRewind(finding);
                }
                stopped(() -> rewind(target));
            }
            case Repair.Reclone _ -> stopped(() -> rebuild(target.upstream(), target.source(), target.interruptions()));
            case Repair.Wait _, Repair.NeedsOperator _ -> executor.failed();
        }
    }

    /// A rewind that found nothing to do has changed nothing, so the result is checked.
    private void rewind(Target target) {
        boolean misread = env.world().mutations().has(Mutation.UNAPPLIED_WAL_CLONED)
                && server.files().requiresNoRewindTo(target.source().files());
        if (!env.host().disk().noOpRewind && !misread) {
            Term term = agent.log().view().term();
            replaceFiles(target, files -> {
                server.files().rewindTo(files);
                env.host().disk().replaced = true;
                if (term.equals(agent.log().view().term())) {
                    lineage.recordCopy();
                }
            });
        } else if (env.world().mutations().has(Mutation.REWIND_BELIEVED)) {
            startAs(
                    new Move.From(target.upstream()),
                    () -> attach(target.upstream(), target.interruptions()),
                    executor::failed);
        } else {
            applyRemedy(new StandbyDiagnosis.Lost("no rewind", "pg_rewind changed nothing"), target);
        }
    }

    /// Clears the attempted remedies, because the server is streaming.
    void onStreaming() {
        env.host().disk().tried = RepairAttempts.NOTHING;
    }

    /// Queries the primary's timeline history. The wait is interrupted when an election opens.
    private void source(NodeId upstream, long interruptions, Consumer<SimulatedPostgres> then) {
        ClusterView view = agent.log().view();
        NodeId primary = view.primary().orElse(upstream);
        boolean[] answered = {false};
        String peerAddress = env.world().peers().address(primary);
        int requester = program.incarnation();
        env.world().network().stream(env.host().address(), peerAddress, () -> {
            SimulatedPostgres source = env.world().peers().server(primary);
            if (source != null && source.isUp() && source.program().isRunning()) {
                env.world().network().stream(peerAddress, env.host().address(), program.callback(() -> {
                    if (!answered[0] && program.incarnation() == requester) {
                        answered[0] = true;
                        then.accept(source);
                    }
                }));
            }
        });
        awaitResponse(interruptions, program.clock().nanos() + QUERY_TIMEOUT, answered);
    }

    private void awaitResponse(long interruptions, long deadline, boolean[] answered) {
        program.after(POLL, () -> {
            if (answered[0]) {
                return;
            }
            if (agent.interruptions() != interruptions) {
                answered[0] = true;
                executor.done();
            } else if (program.clock().nanos() > deadline) {
                answered[0] = true;
                executor.failed();
            } else {
                awaitResponse(interruptions, deadline, answered);
            }
        });
    }

    private void stopped(Runnable then) {
        if (server.isStarting() && server.program().isRunning()) {
            server.kill();
        }
        server.stopCleanly();
        program.after(env.world().chance().millis(20, 200), () -> {
            if (server.hasProcesses()) {
                executor.failed();
            } else {
                then.run();
            }
        });
    }

    private void rebuild(NodeId upstream, SimulatedPostgres source, long interruptions) {
        replaceFiles(new Target(upstream, source, interruptions), files -> {
            install(files);
            env.host().disk().tried = env.host().disk().tried.withClone();
            clonedUnder = agent.log().view().term();
            clonedAt = program.clock().nanos();
        });
    }

    /// Runs `pg_rewind` or a base backup. The data directory is incomplete in the meantime.
    private void replaceFiles(Target target, Consumer<DataFiles> copy) {
        if (server.hasProcesses() || env.host().disk().full) {
            executor.failed();
            return;
        }
        server.files().isRebuildIncomplete = true;
        lineage.forget();
        rebuilding = true;
        program.after(env.world().chance().millis(100, 1500), () -> finishCopy(target, copy));
    }

    /// A frozen source keeps its connections open, so the copy waits.
    private void finishCopy(Target target, Consumer<DataFiles> copy) {
        SimulatedPostgres source = target.source();
        if (source.isUp()
                && !source.program().isRunning()
                && (CopyRules.continues(agent.log(), source.node(), _ -> false)
                        || env.world().mutations().has(Mutation.COPY_OUTLASTS_SOURCE))) {
            program.after(10 * POLL, () -> finishCopy(target, copy));
            return;
        }
        rebuilding = false;
        if (!source.isUp() || !source.program().isRunning()) {
            executor.failed();
            return;
        }
        source.files().flush();
        copy.accept(source.files());
        startAs(
                new Move.From(target.upstream()),
                () -> attach(target.upstream(), target.interruptions()),
                executor::failed);
    }

    private void attach(NodeId upstream, long interruptions) {
        if (!server.isUp()) {
            executor.failed();
            return;
        }
        server.follow(upstream);
        awaitAttached(interruptions, program.clock().nanos() + ATTACH_TIMEOUT);
    }

    private void awaitAttached(long interruptions, long deadline) {
        if (agent.interruptions() != interruptions) {
            executor.done();
        } else if (agent.observe().streams()) {
            onStreaming();
            ClusterView view = agent.log().view();
            agent.change(standing -> standing.adopt(view.term(), view.version()), () -> {
                agent.beat();
                executor.done();
            });
        } else if (program.clock().nanos() > deadline && server.replay().advancingNanos() == 0) {
            executor.failed();
        } else {
            program.after(POLL, () -> awaitAttached(interruptions, deadline));
        }
    }
}
