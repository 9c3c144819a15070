package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.access.PasswordRotation;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.RejoinRecord;
import io.pgbaton.agent.decide.StandbyDiagnosis;
import io.pgbaton.agent.failover.LineageTracker;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.UpstreamNode;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.MoveScope;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.CloneOptions;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;

/// Makes this server a standby of another node: with a reload if its WAL is part of that node's history, otherwise
/// with a rewind, and as a last resort with a new base backup (rules F8, R2).
public final class StandbyMoves {

    private final ServerContext server;
    private final ClusterContext cluster;
    private final DataDirectoryRebuild rebuild;
    private final TimelineComparison timelines;
    private final UpstreamAttachment attachment;
    private final MissingWalCheck wal;
    private final RejoinAttempts attempts;
    private final StandbyInspection inspection;
    private final RejoinProcedure procedure;
    private final RejoinReport report;
    private final Reinitialization reinit;
    private final StandbyStart starter;

    public StandbyMoves(ServerContext server, ClusterContext cluster, LineageTracker lineage) {
        this.server = server;
        this.cluster = cluster;
        UpstreamQuery upstreams = new UpstreamQuery(Sessions.of(server.config()));
        this.attempts =
                new RejoinAttempts(server.state().path(), () -> cluster.view().term());
        this.report = new RejoinReport(
                server.state().path(), attempts.tried().isRewound(), cluster.events(), new DiscardReport(server)::of);
        this.rebuild = new DataDirectoryRebuild(server, lineage, attempts, report);
        this.starter = new StandbyStart(server, cluster);
        this.reinit = new Reinitialization(server, cluster, rebuild, attempts, report);
        this.timelines = new TimelineComparison(server, cluster, upstreams, lineage);
        this.attachment = new UpstreamAttachment(server, cluster, upstreams);
        this.wal = new MissingWalCheck(server, cluster);
        this.inspection = new StandbyInspection(server, wal, attempts);
        this.procedure = new RejoinProcedure(
                server,
                cluster,
                new RejoinProcedure.Steps(timelines, attachment, wal, inspection, rebuild, starter::run),
                attempts,
                report);
    }

    /// Called when the server streams on the timeline of the view's primary, or is itself primary.
    public void healthy() {
        attempts.succeeded();
        Observation observation = server.observer().last();
        String standby = upstreamOf(observation, cluster.view())
                .map(upstream -> "Rejoined as a standby of " + name(upstream))
                .orElse("Rejoined as a standby");
        report.healthy(observation.runsAs(Role.PRIMARY) ? "Promoted before the rejoin completed" : standby);
    }

    /// Returns how long a starting server has been waiting for WAL that is not available locally.
    public long startupWaitMillis() {
        return wal.startupWaitMillis();
    }

    /// The server is neither streaming nor primary.
    public void detached() {
        report.detached();
    }

    /// A requested clone is reported only when its server streams or fails to start.
    public boolean hasUnreportedClone() {
        return report.hasPendingClone();
    }

    /// Retries of a base backup are reported together, when the agent stops cloning.
    public boolean hasFailedClones() {
        return attempts.tried().clones() > 0;
    }

    /// Called when an operator requests a rejoin or a clone.
    public void requested(RequestId request) {
        attempts.requested(request);
    }

    /// Called once, before the agent's first move.
    public void cleanUp() {
        if (rebuild.cleanUp() && report.lastRebuild().method() != RejoinRecord.Method.CLONE) {
            report.cloned("Clone finished: installed the copy taken by a previous agent process");
        } else if (rebuild.abandonReplacement()) {
            reinit.reportFailure("the agent was restarted during the copy");
        }
    }

    /// Starts the server. If its timeline number is ambiguous, it starts without an upstream so that the timelines
    /// can be compared first (rule R4).
    public MoveResult start(Move.Source source, MoveScope scope) {
        boolean inDoubt = source instanceof Move.From && timelines.isInDoubt();
        MoveResult started = starter.run(inDoubt ? new Move.NoUpstream() : source);
        Optional<StandbyDiagnosis.Lost> unusable =
                started instanceof MoveResult.Failed failed ? inspection.unusable(failed) : Optional.empty();
        if (unusable.isEmpty() || !(source instanceof Move.From(NodeId upstream))) {
            return started;
        }
        boolean allowed = server.replication().cloneAllowed() && cluster.log().permitsClone();
        try {
            return procedure.applyRemedy(unusable.get(), new Move.Rejoin(upstream, allowed), scope);
        } catch (SQLException | IOException e) {
            return MoveResult.failed("cannot clone from " + name(upstream) + ": " + ServerContext.oneLine(e));
        }
    }

    public MoveResult follow(Move.Follow move, MoveScope scope) {
        try {
            ClusterView view = cluster.view();
            Observation observation = server.observer().last();
            if (observation.streams()
                    && upstreamOf(observation, view).equals(Optional.of(move.upstream()))
                    && timelines.confirmsStream(view, move.upstream(), scope)) {
                return attachment.adopt(view);
            }
            Optional<TimelineComparison.Plan> plan =
                    timelines.plan(new TimelineComparison.Target(move.upstream(), true), scope);
            if (plan.isEmpty()) {
                return MoveResult.PREEMPTED;
            }
            boolean allowed = server.replication().cloneAllowed();
            Move.Rejoin rejoin = new Move.Rejoin(move.upstream(), allowed);
            if (!plan.get().isCompatible()) {
                return procedure.rejoin(rejoin, scope);
            }
            Optional<StandbyDiagnosis> missing =
                    plan.get().isDirect() ? Optional.empty() : wal.missingWal(plan.get(), scope);
            if (missing.isPresent()) {
                return procedure.applyRemedy(missing.get(), rejoin, plan.get(), scope);
            }
            Term previousTerm = cluster.durable().current().term();
            MoveResult attached = attachment.attach(plan.get(), scope);
            if (attached instanceof MoveResult.Done) {
                attempts.succeeded();
                attachment.emitFollowEvent(move.upstream(), previousTerm);
            }
            return attached instanceof MoveResult.Failed
                    ? procedure.diagnoseFailedAttach(rejoin, plan.get(), attached, scope)
                    : attached;
        } catch (SQLException | IOException e) {
            return rejectsAgent(server.observer().last())
                    ? followWithoutSession(move.upstream())
                    : MoveResult.failed(ServerContext.oneLine(e));
        }
    }

    /// Changes the upstream of a server that rejects the agent's connections, for example because the role was
    /// locked before the failover. A fix on the new primary can only reach it through streaming. This is safe for
    /// diverged WAL, where the receiver just gets an error, but not if the timeline number was reused (rule R4).
    private MoveResult followWithoutSession(NodeId upstream) {
        if (timelines.isInDoubt()) {
            return MoveResult.failed(
                    "this server rejects the agent's connections, and its timeline may have diverged from that of "
                            + name(upstream));
        }
        try {
            server.directory()
                    .autoConf()
                    .set(server.streaming().toFollow(server.streaming().conninfoOf(cluster.view(), upstream)));
            Postgres.Outcome reloaded = server.postgres().reload();
            return reloaded.done() ? MoveResult.DONE : MoveResult.failed(reloaded.message());
        } catch (IOException e) {
            return MoveResult.failed(ServerContext.oneLine(e));
        }
    }

    private static boolean rejectsAgent(Observation observation) {
        return observation.state() == ServerState.RUNNING && observation.status() == null;
    }

    public MoveResult rejoin(Move.Rejoin move, MoveScope scope) {
        try {
            return procedure.rejoin(move, scope);
        } catch (SQLException | IOException e) {
            return MoveResult.failed(ServerContext.oneLine(e));
        }
    }

    public MoveResult copy(Move.Clone move) {
        new PasswordRotation(server, cluster.peers(), cluster.view()).catchUp();
        if (CloneOptions.replacesData(move.options())) {
            cluster.decisions().takeReinit().ifPresent(reinit::run);
            return MoveResult.DONE;
        }
        try {
            CopySource source = new CopySource(server, cluster.decisions(), move.upstream());
            CloneCheck check = new CloneCheck(server, cluster, attempts);
            Optional<String> obstacle =
                    check.backoff().or(() -> check.mismatch(server.streaming().forStreaming(source.conninfo())));
            if (obstacle.isPresent()) {
                return MoveResult.failed(obstacle.get());
            }
            Postgres.Outcome copied = rebuild.backup(source, move.options(), RejoinRecord.Rebuild.NONE);
            if (!copied.done()) {
                return MoveResult.failed(copied.message());
            }
            if (move.request() != null) {
                server.state().cloned(move.request());
            }
            report.cloned("Cloned from " + name(move.upstream()) + ": " + copied.message());
            return MoveResult.DONE;
        } catch (SQLException | IOException e) {
            return MoveResult.failed(ServerContext.oneLine(e));
        }
    }

    private String name(NodeId node) {
        return cluster.view().nameOf(node);
    }

    /// Returns the configured upstream, even if the server rejects the agent's connections.
    public Optional<NodeId> upstreamOf(Observation observation) {
        ClusterView view = cluster.view();
        return rejectsAgent(observation)
                ? server.directory()
                        .autoConf()
                        .get("primary_conninfo")
                        .flatMap(conninfo -> UpstreamNode.nodeOf(conninfo, view))
                : upstreamOf(observation, view);
    }

    /// Returns the member of the view that the server is configured to stream from.
    public static Optional<NodeId> upstreamOf(Observation observation, ClusterView view) {
        return observation.status() == null
                ? Optional.empty()
                : UpstreamNode.nodeOf(observation.status().receiver().primaryConninfo(), view);
    }
}
