package io.pgbaton.agent.failover;

import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.WalEnd;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.health.UpstreamNode;
import io.pgbaton.agent.lease.FreezeReply;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Responds to an election (rules F3, F4): persists the promise, stops the WAL receiver and reports the final WAL
/// position. If the primary is still reachable, it reports that instead and makes no promise.
public final class ElectionResponder {

    private static final Logger LOG = LoggerFactory.getLogger(ElectionResponder.class);
    private static final long RETRY_MILLIS = 200;

    private final ServerContext server;
    private final ClusterContext cluster;
    private final PreopenedSession session;
    private final FailoverValidation validation;
    private final FreezeTimer steps = new FreezeTimer();
    private long answered;

    public ElectionResponder(ServerContext server, ClusterContext cluster, PreopenedSession session) {
        this.server = server;
        this.cluster = cluster;
        this.session = session;
        this.validation = new FailoverValidation(server.config().node(), cluster.decisions(), cluster.peers());
    }

    /// Produces dummy step timings to warm up the code that records them.
    public static List<FreezeAnswer.Took> warmUp(Term term) {
        FreezeTimer scratch = new FreezeTimer();
        scratch.attempt(term);
        scratch.stepDone(FreezeAnswer.Step.SERVER);
        return scratch.finish();
    }

    /// Returns how many freeze requests this agent process had read when it last responded.
    public long answered() {
        return answered;
    }

    public MoveResult freeze(Move.Freeze move) {
        Decision.Freeze election = move.election();
        if (server.observer().last().state() != ServerState.RUNNING) {
            return promiseWithoutServer(election);
        }
        steps.attempt(election.term());
        try {
            PreopenedSession.Open open = session.acquire();
            steps.stepDone(FreezeAnswer.Step.SERVER);
            switch (reply(election, receivedMillisAgo(open.status()))) {
                case FreezeReply.Alive(long ago) -> {
                    cluster.reports().report(FreezeAnswer.alive(cluster(), node(), election.term(), ago));
                    steps.defer(FreezeAnswer.Step.HEARING);
                    // The election needs this promise as soon as the grant has expired.
                    return new MoveResult.Retry(Math.clamp(
                            Math.abs(cluster.leases()
                                            .rules()
                                            .under(cluster.view())
                                            .grantDuration()
                                    - ago),
                            1,
                            RETRY_MILLIS));
                }
                case FreezeReply.Ignore _ -> {
                    answered = move.asked();
                    return MoveResult.DONE;
                }
                case FreezeReply.Promise _ -> steps.stepDone(FreezeAnswer.Step.PROMISE);
            }
            if (isReceiving(open)) {
                open.receivers()
                        .stop(
                                server.postgres(),
                                PostgresVersion.ofNumber(open.status().version()));
            }
            steps.stepDone(FreezeAnswer.Step.RECEIVER);
            FreezeAnswer.Position end = open.walEnd().read(server, open.query(), cluster.heartbeats()::publish);
            steps.stepDone(FreezeAnswer.Step.POSITION);
            return promised(move, end);
        } catch (SQLException | IOException e) {
            session.discard();
            steps.defer(FreezeAnswer.Step.SERVER);
            return MoveResult.failed(
                    "cannot respond to the election of term " + election.term() + ": " + ServerContext.oneLine(e));
        }
    }

    /// The node may have accepted a provisional view since it read the freeze (rule T1).
    private FreezeReply reply(Decision.Freeze election, @Nullable Long receivedMillisAgo) {
        return cluster.leases()
                .exclusively(() -> cluster.log()
                                .orders()
                                .openElection()
                                .map(Decision.Freeze::term)
                                .equals(Optional.of(election.term()))
                        ? cluster.leases().reply(election, receivedMillisAgo)
                        : new FreezeReply.Ignore());
    }

    /// A stopped server has no position to report (rule F4). The heartbeat shows that this node has stopped
    /// granting the old primary's lease.
    private MoveResult promiseWithoutServer(Decision.Freeze election) {
        if (reply(election, null) instanceof FreezeReply.Promise) {
            cluster.heartbeats().publish();
            return MoveResult.DONE;
        }
        return new MoveResult.Retry(RETRY_MILLIS);
    }

    private MoveResult promised(Move.Freeze move, FreezeAnswer.Position end) {
        Term term = move.election().term();
        FreezeAnswer answer;
        FailoverValidation.Verdict verdict = server.observer()
                .promotionBlocker()
                .<FailoverValidation.Verdict>map(FailoverValidation.Verdict.Refused::new)
                .orElseGet(() -> validation.validate(move.election()));
        switch (verdict) {
            case FailoverValidation.Verdict.Allowed _ -> answer = FreezeAnswer.promised(cluster(), node(), term, end);
            case FailoverValidation.Verdict.Refused(String reason) -> {
                LOG.warn("Refusing promotion in term {}: {}", term, reason);
                answer = FreezeAnswer.refused(cluster(), node(), term, end, reason);
            }
            case FailoverValidation.Verdict.Superseded _ -> {
                return MoveResult.PREEMPTED;
            }
        }
        steps.stepDone(FreezeAnswer.Step.VALIDATION);
        cluster.reports()
                .report(answer.after(steps.finish())
                        .withPrimaryPosition(cluster.leases().facts().position())
                        .withReplacedData(server.state().isReplaced()));
        answered = move.asked();
        cluster.heartbeats().publish();
        return MoveResult.DONE;
    }

    private io.pgbaton.contracts.id.ClusterId cluster() {
        return server.config().node().cluster();
    }

    private io.pgbaton.contracts.id.NodeId node() {
        return server.config().node().id();
    }

    /// Returns how long ago the WAL receiver got data from the view's primary (rule F3), or null if there is no
    /// receiver or it has a different upstream.
    private @Nullable Long receivedMillisAgo(ServerStatus status) {
        ClusterView view = cluster.view();
        ServerStatus.Receiver receiver = status.receiver();
        boolean fromPrimary =
                UpstreamNode.nodeOf(receiver.primaryConninfo(), view).equals(view.primary());
        return fromPrimary ? receiver.lastMessageMillis() : null;
    }

    /// Returns false on a repeated request, because the first response has already stopped the receiver.
    private static boolean isReceiving(PreopenedSession.Open open) throws SQLException {
        return !open.status().receiver().primaryConninfo().isEmpty()
                || open.receivers().isRunning();
    }

    /// Returns the position that the server reports. After a restart, its WAL can extend further (rule F4a).
    public static FreezeAnswer.Position position(ServerStatus status) {
        return WalEnd.lowerBound(status.wal(), status.receiver().replayBlockedBy());
    }

    public static Optional<FreezeAnswer.Position> position(Observation observation) {
        return Optional.ofNullable(observation.status()).map(ElectionResponder::position);
    }
}
