package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.WalEnd;
import io.pgbaton.agent.lease.FreezeReply;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.runtime.Program;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Responds to an election as [FreezeReply] decides (rules F3, F4).
final class FreezeHandler {

    private static final long MILLION = 1_000_000L;
    private static final long RETRY_NANOS = 200 * MILLION;

    private final AgentEnvironment env;
    private final SimulatedAgent agent;
    private final MoveExecutor executor;
    private final Program program;
    private final SimulatedPostgres server;
    private long answered;
    private int session = -1;
    private int scanned = -1;

    FreezeHandler(AgentEnvironment env, SimulatedAgent agent, MoveExecutor executor, Program program) {
        this.env = env;
        this.agent = agent;
        this.executor = executor;
        this.program = program;
        this.server = env.host().server();
    }

    long answered() {
        return answered;
    }

    /// Opens a connection in advance. It is valid only for the current server incarnation.
    void keepSession() {
        if (server.isUp() && server.program().isRunning()) {
            session = server.program().incarnation();
        }
    }

    /// Returns the server incarnation that the open connection belongs to.
    int session() {
        if (env.world().mutations().has(Mutation.ANY_CONNECTION)
                || session != server.program().incarnation()) {
            keepSession();
        }
        return session;
    }

    void freeze(Move.Freeze move) {
        boolean seenUp = agent.observed().state() == ServerState.RUNNING;
        if (seenUp && (!server.isUp() || !server.program().isRunning())) {
            executor.finish(100 * MILLION);
            return;
        }
        Decision.Freeze election = move.election();
        if (agent.log().orders().openElection().isEmpty()) {
            executor.done();
            return;
        }
        Grants grants = env.world().mutations().has(Mutation.IGNORE_GRANT)
                ? Grants.NONE
                : agent.lease().grants();
        if (agent.lease().isExcused() && !env.world().mutations().has(Mutation.ABSENCE_FORGOTTEN)) {
            grants = grants.unlimited();
        }
        FreezeReply reply = FreezeReply.to(
                election,
                agent.standing(),
                new FreezeReply.LeaseContext(grants, agent.lease().clock()),
                receivedMillisAgo(),
                agent.lease().now());
        env.world().observer().step(env.self().node(), reply);
        switch (reply) {
            case FreezeReply.Ignore _ -> {
                answered = move.asked();
                executor.done();
            }
            case FreezeReply.Alive(long heard) -> {
                agent.answer(FreezeAnswer.alive(env.self().cluster(), env.self().node(), election.term(), heard));
                executor.finish(RETRY_NANOS);
            }
            case FreezeReply.Promise _ -> {
                agent.lease().promising(true);
                agent.change(standing -> standing.promise(election.term()), () -> {
                    agent.lease().abandonUnstartedLease();
                    agent.lease().promising(false);
                    if (seenUp) {
                        endReceiver(move);
                    } else {
                        agent.beat();
                        executor.done();
                    }
                });
            }
        }
    }

    private @Nullable Long receivedMillisAgo() {
        NodeId from = server.receiver().from();
        boolean fromPrimary = from != null && agent.log().view().isPrimary(from);
        long nanos = server.receiver().nanosSinceLastMessage();
        boolean valid = fromPrimary && nanos >= 0 && !env.world().mutations().has(Mutation.IGNORE_GRANT);
        return valid ? Long.valueOf(nanos / MILLION) : null;
    }

    private void endReceiver(Move.Freeze move) {
        if (server.isUp()) {
            server.follow(null);
        }
        program.after(env.world().chance().millis(1, 30), () -> scan(move));
    }

    /// Rule F4a: reads the WAL beyond the position that the server reports, once per run of the server.
    private void scan(Move.Freeze move) {
        int incarnation = server.program().incarnation();
        long known = WalEnd.lowerBound(server.reportedWal(), null).furthest().bytes();
        long bytes = scanned == incarnation ? 0 : server.files().wal.end() - known;
        executor.work().run(WorkProgress.Activity.WAL_SCAN, bytes, server::isUp, _ -> {
            scanned = incarnation;
            answer(move);
        });
        if (executor.work().isRunning()) {
            agent.beat();
        }
    }

    private void answer(Move.Freeze move) {
        if (!server.isUp() || !server.program().isRunning()) {
            executor.failed();
            return;
        }
        agent.answer(promised(move.election())
                .withReplacedData(
                        env.host().disk().replaced && !env.world().mutations().has(Mutation.REPLACEMENT_NOT_REPORTED)));
        answered = move.asked();
        agent.beat();
        executor.done();
    }

    private FreezeAnswer promised(Decision.Freeze election) {
        ClusterId cluster = env.self().cluster();
        NodeId node = env.self().node();
        String refusal = env.host().disk().refusal;
        return refusal == null
                ? FreezeAnswer.promised(cluster, node, election.term(), position())
                : FreezeAnswer.refused(cluster, node, election.term(), position(), refusal);
    }

    /// Reports a blocked replay, which ranks the node last among those with equal WAL.
    private FreezeAnswer.Position position() {
        String blockedBy = server.replay().isBlocked() ? "a query conflicts with recovery" : null;
        if (env.host().disk().earlierRelease || env.world().mutations().has(Mutation.WAL_FILES_NOT_READ)) {
            return WalEnd.lowerBound(server.reportedWal(), blockedBy);
        }
        Lsn inFiles = new Lsn(server.files().wal.end());
        return WalEnd.of(server.reportedWal(), blockedBy, Optional.of(inFiles)).orElseThrow();
    }
}
