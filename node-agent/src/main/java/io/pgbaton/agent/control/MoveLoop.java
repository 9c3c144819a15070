package io.pgbaton.agent.control;

import io.pgbaton.agent.archive.ArchiveCatchUp;
import io.pgbaton.agent.archive.ArchiveHandover;
import io.pgbaton.agent.concurrent.WakeUp;
import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.MoveSituation;
import io.pgbaton.agent.decide.NodeMode;
import io.pgbaton.agent.decide.Reconciler;
import io.pgbaton.agent.failover.CommitQuorum;
import io.pgbaton.agent.failover.ElectionResponder;
import io.pgbaton.agent.failover.Fencing;
import io.pgbaton.agent.failover.LineageTracker;
import io.pgbaton.agent.failover.PreopenedSession;
import io.pgbaton.agent.failover.PrimaryPreparation;
import io.pgbaton.agent.failover.Promotion;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.lease.LeaseAfterRestart;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.MoveScope;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.rejoin.StandbyMoves;
import io.pgbaton.agent.settings.RequiredSettings;
import io.pgbaton.agent.slots.ReplicationSlots;
import io.pgbaton.agent.state.LineageFile;
import io.pgbaton.agent.state.StateFileException;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The control loop, and the only thread that executes moves: it observes the situation, executes the next move,
/// and repeats.
public final class MoveLoop {

    private static final Logger LOG = LoggerFactory.getLogger(MoveLoop.class);
    private static final long POLL_MILLIS = 250;
    /// A healthy node of a steady cluster waits for no timeout. A decision or a change of the server wakes it up.
    private static final long IDLE_POLL_MILLIS = 1_000;

    private final ServerContext server;
    private final ClusterContext cluster;
    private final WakeUp wakeUp;
    private final Consumer<StateFileException> onFatalError;
    private final PreopenedSession session;
    private final LineageTracker lineage;
    private final ElectionResponder elections;
    private final Promotion promotion;
    private final StandbyMoves standbyMoves;
    private final Fencing fencing;
    private final ViewAdoption adoption;
    private final ServiceActions serviceOrders;
    private final RequiredSettings requiredSettings;
    private final ArchiveCatchUp catchUp;
    private final ArchiveHandover archive;
    private final MoveBackoff backoff = new MoveBackoff();
    private final MoveMessages messages;
    private final Detachment detachment;
    private final StandbyCluster standbyCluster;
    private @Nullable RequestId lastRequest;

    public MoveLoop(
            ServerContext server,
            ClusterContext cluster,
            Fencing fencing,
            StandbyCluster standbyCluster,
            ReplicationSlots slots,
            WakeUp wakeUp,
            Consumer<StateFileException> onFatalError) {
        this.server = server;
        this.cluster = cluster;
        this.wakeUp = wakeUp;
        this.onFatalError = onFatalError;
        this.session =
                new PreopenedSession(server.postgres(), server.config().timing().hang());
        this.elections = new ElectionResponder(server, cluster, session);
        CommitQuorum commits = new CommitQuorum(server, session);
        this.adoption = new ViewAdoption(cluster, commits);
        this.lineage = new LineageTracker(new LineageFile(server.state().path()));
        this.archive = new ArchiveHandover(server, cluster.events());
        this.promotion =
                new Promotion(server, cluster, session, new PrimaryPreparation(server, commits, archive), lineage);
        this.requiredSettings = new RequiredSettings(server, cluster, session::borrow);
        this.standbyMoves = new StandbyMoves(server, cluster, lineage);
        this.messages = new MoveMessages(cluster.events(), standbyMoves, backoff);
        this.fencing = fencing;
        this.standbyCluster = standbyCluster;
        this.detachment = new Detachment(server, cluster, slots, requiredSettings);
        this.serviceOrders = new ServiceActions(server, cluster);
        this.catchUp = new ArchiveCatchUp(server);
    }

    /// Returns the loop as a task that starts from the lease state found at startup.
    public Runnable after(LeaseAfterRestart restart) {
        return () -> run(restart);
    }

    private void run(LeaseAfterRestart restart) {
        try {
            if (server.state().isDetached()) {
                server.observer().observe();
                detachment.endLease();
            } else {
                resumeLeaseOrFence(restart);
                standbyMoves.cleanUp();
            }
            if (server.observer().last().state() == ServerState.NO_DATA) {
                // Identify the data directory before anything is written to it.
                server.observer().observe();
            }
            while (!Thread.currentThread().isInterrupted()) {
                wakeUp.await(runOnce());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (StateFileException e) {
            onFatalError.accept(e);
        }
    }

    /// Runs before any other move (rule L7).
    private void resumeLeaseOrFence(LeaseAfterRestart restart) throws InterruptedException {
        switch (restart) {
            case LeaseAfterRestart.NoLease _ -> {}
            case LeaseAfterRestart.Resumed(LeaseClock lease, long _) ->
                LOG.info(
                        "Resuming the lease of term {}, valid for another {} ms",
                        lease.term(),
                        lease.until() - cluster.leases().now());
            case LeaseAfterRestart.Fence(Term term, String reason) -> {
                Move.Fence fence = new Move.Fence(term, Move.ShutdownMode.AT_ONCE, reason);
                messages.log(fence);
                while (fencing.fence(fence) instanceof MoveResult.Failed(String failure)) {
                    LOG.error("Failed to fence this node: {}", failure);
                    wakeUp.await(1_000);
                }
            }
        }
    }

    /// Executes one move and returns how many milliseconds to wait for a signal before the next iteration.
    private long runOnce() {
        try {
            // Create the scope before observing, so that any later decision preempts the move.
            MoveScope scope = new MoveScope(cluster.decisions());
            serviceOrders.expireOldRequests();
            cluster.leases().applyGuardFence();
            // A log that is still being read may show a policy that has long been replaced.
            boolean caughtUp = cluster.decisions().isCaughtUp();
            DecisionLog log = cluster.log();
            Assignment assignment = server.assignments().forMove(log, caughtUp);
            MoveSituation situation = situation(log, caughtUp, assignment);
            Move move = Reconciler.next(situation);
            messages.log(move);
            standbyCluster.maintain();
            if (!situation.mode().controlsServer() || move instanceof Move.Detach) {
                if (move instanceof Move.Stay) {
                    detachment.maintain(assignment);
                    return POLL_MILLIS;
                }
                return after(move, execute(move, scope));
            }
            if (situation.mode() != NodeMode.EXTERNAL) {
                catchUp.finishIfStreaming(server.observer().last());
            }
            if (!(move instanceof Move.Refuse)) {
                requiredSettings.enforce(assignment, move);
            }
            if (move instanceof Move.Fence || move instanceof Move.Start || move instanceof Move.Rejoin) {
                lineage.recordIfWritable(server.observer().last(), server.directory()::lastLocalTimeline);
            }
            if (move instanceof Move.Stay || move instanceof Move.Adopt) {
                adoption.enforce(server.observer().last());
            }
            trackRecovery(cluster.log());
            if (move instanceof Move.Stay || move instanceof Move.Refuse) {
                session.maintain(server.observer().last());
                archive.maintain(server.observer().last(), session::borrow);
                lineage.update(cluster.log(), server.observer().last());
                return isIdle(assignment, server.observer().last()) ? IDLE_POLL_MILLIS : POLL_MILLIS;
            }
            long now = System.nanoTime();
            long wait = backoff.waitMillis(move, cluster.view().version(), now);
            return wait > 0 ? Math.min(wait, POLL_MILLIS) : after(move, execute(move, scope));
        } catch (StateFileException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.error("Unexpected error in the control loop: {}", e.toString(), e);
            return 1_000;
        }
    }

    private boolean isIdle(Assignment assignment, Observation last) {
        return assignment.mode() == NodeMode.MANAGED
                && assignment.isSteady()
                && (last.streams() || last.runsAs(Role.PRIMARY))
                && server.observer().archiveBacklog() == null;
    }

    /// Resets the record of reported failures when the node has recovered or an operator makes a new request.
    private void trackRecovery(DecisionLog log) {
        ServerStatus status = server.observer().last().status();
        boolean follows = status != null
                && server.observer().last().streams()
                && status.wal().timeline().equals(log.view().reign().timeline());
        if (follows || server.observer().last().runsAs(Role.PRIMARY)) {
            standbyMoves.healthy();
            backoff.resetReportedCauses();
        } else {
            standbyMoves.detached();
        }
        RequestId request = log.orders()
                .pending(Decision.Rejoin.class)
                .map(order -> order.how().request())
                .or(() -> log.orders().pending(Decision.Clone.class).map(Decision.Clone::request))
                .orElse(lastRequest);
        if (request != null && !request.equals(lastRequest)) {
            lastRequest = request;
            standbyMoves.requested(request);
            backoff.resetReportedCauses();
        }
    }

    private MoveSituation situation(DecisionLog log, boolean caughtUp, Assignment assignment) {
        if (caughtUp) {
            cluster.leases().cover(log.view());
        }
        Observation observation = server.observer().last();
        long detached = observation.state() == ServerState.STARTING
                ? standbyMoves.startupWaitMillis()
                : detachedMillis(observation, log.view());
        MoveSituation.Upstream upstream = new MoveSituation.Upstream(
                standbyMoves.upstreamOf(observation).orElse(null), observation.streams(), detached);
        long now = cluster.leases().now();
        return new MoveSituation(
                assignment.mode(),
                log,
                cluster.durable().current(),
                new MoveSituation.Lease(
                        cluster.leases().lease(), now, cluster.leases().hasActiveGrant()),
                new MoveSituation.Server(
                        observation.state(),
                        observation.role(),
                        observation.systemId(),
                        upstream,
                        observation.status() != null,
                        server.isRestoring()),
                new MoveSituation.AgentHistory(
                        caughtUp,
                        server.state().isRebuildIncomplete(),
                        elections.answered(),
                        server.replication().cloneAllowed(),
                        fencing.millisSinceFence(),
                        observation.state() == ServerState.NO_DATA
                                ? server.state().cloned()
                                : null,
                        server.state().installation(),
                        caughtUp || assignment.view().version() == 0 ? null : assignment.view()),
                cluster.leases().isStopping());
    }

    /// Returns zero for a standby that is not expected to stream yet: a restarted delayed standby, or one that is
    /// restoring WAL from the backup archive.
    private long detachedMillis(Observation observation, ClusterView view) {
        return observation.detachedSince() == null
                        || observation.isDelayed()
                        || catchUp.isProgressing(observation, view.reign().timeline())
                ? 0
                : (System.nanoTime() - observation.detachedSince()) / 1_000_000;
    }

    private MoveResult execute(Move move, MoveScope scope) {
        if (move.adoptsView() && cluster.leases().facts().view().isEmpty()) {
            cluster.leases().facts().storeView(cluster.decisions());
        }
        if (move instanceof Move.Start || move instanceof Move.Rejoin) {
            messages.reportUnloggedTables(server, cluster.durable().current().term());
        }
        return switch (move) {
            case Move.Stay _, Move.Refuse _ -> MoveResult.DONE;
            case Move.Fence fence -> fencing.fence(fence);
            case Move.Start start -> standbyMoves.start(start.source(), scope);
            case Move.Detach _ -> detachment.detach();
            case Move.Attach _ -> detachment.attach();
            case Move.Stop _ -> serviceOrders.stop();
            case Move.Serve serve -> {
                // A restart breaks the session, which the next election would have to replace.
                session.discard();
                yield serviceOrders.execute(serve);
            }
            case Move.Resume _ -> serviceOrders.resume();
            case Move.Freeze freeze -> elections.freeze(freeze);
            case Move.Promote promote -> promotion.promote(promote.command());
            case Move.Adopt adopt -> adoption.adopt(adopt);
            case Move.Follow follow -> standbyMoves.follow(follow, scope);
            case Move.Rejoin rejoin -> standbyMoves.rejoin(rejoin, scope);
            case Move.Clone clone -> standbyMoves.copy(clone);
        };
    }

    private long after(Move move, MoveResult result) {
        if (server.observer().last().state() != ServerState.HUNG && !(move instanceof Move.Adopt)) {
            server.observer().observe();
        }
        return switch (result) {
            case MoveResult.Done _ -> {
                backoff.succeeded();
                if (move instanceof Move.Start) {
                    serviceOrders.started();
                }
                yield 0;
            }
            case MoveResult.Preempted _ -> 0;
            case MoveResult.Retry(long millis) -> millis;
            case MoveResult.Failed(String reason) -> {
                long wait = backoff.failed(move, System.nanoTime());
                messages.failed(move, reason);
                yield Math.min(wait, POLL_MILLIS);
            }
        };
    }
}
