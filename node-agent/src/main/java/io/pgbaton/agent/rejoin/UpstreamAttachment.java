package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.failover.ElectionResponder;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.MoveScope;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.wal.AbandonedWal;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Configures the server to stream from an upstream, and verifies that it receives WAL from that upstream on the
/// expected timeline.
record UpstreamAttachment(ServerContext server, ClusterContext cluster, UpstreamQuery upstreams) {

    private static final Logger LOG = LoggerFactory.getLogger(UpstreamAttachment.class);

    /// How long replay may wait for the rest of a partial record before that record is erased.
    private static final Duration PARTIAL_RECORD_TIMEOUT = Duration.ofSeconds(5);

    MoveResult attach(TimelineComparison.Plan plan, MoveScope scope) throws SQLException, IOException {
        Conninfo upstream = conninfo(plan.upstream());
        if (!ensureSlot(upstream, scope)) {
            return MoveResult.PREEMPTED;
        }
        server.postgres().configure(server.streaming().toFollow(upstream));
        Optional<Timeline> timeline =
                plan.isDirect() ? Optional.of(plan.positions().timeline()) : Optional.empty();
        Optional<AbandonedWal> partial = plan.positions()
                .fork()
                .filter(_ -> plan.isCompatible())
                .map(fork -> new AbandonedWal(
                        server.directory(), plan.positions().local().timeline(), fork));
        if (partial.isPresent() && partial.get().fillsSegment()) {
            MoveResult first = awaitStreaming(timeline, upstream, scope, PARTIAL_RECORD_TIMEOUT);
            if (!(first instanceof MoveResult.Failed)) {
                return first;
            }
            if (replayed(server.observer().observe()).equals(plan.positions().fork())) {
                return erase(partial.get());
            }
        }
        return awaitStreaming(timeline, upstream, scope, server.timeouts().follow());
    }

    /// The next move starts the server again.
    private MoveResult erase(AbandonedWal partialRecord) throws IOException {
        LOG.info(
                "Restarting PostgreSQL, because replay is waiting for the rest of an incomplete WAL record at {}",
                partialRecord.fork());
        Postgres.Outcome stopped =
                server.postgres().stopCleanly(server.timeouts().shutdown());
        if (!stopped.done()) {
            return MoveResult.failed(stopped.message());
        }
        partialRecord.erase();
        return new MoveResult.Retry(0);
    }

    /// Like [#attach], for a server that does not accept connections yet. Writes the configuration file directly.
    MoveResult attachAtStart(NodeId node, MoveScope scope) throws SQLException, IOException {
        Conninfo upstream = conninfo(node);
        if (!ensureSlot(upstream, scope)) {
            return MoveResult.PREEMPTED;
        }
        server.directory().autoConf().set(server.streaming().toFollow(upstream));
        Postgres.Outcome read = server.postgres().reload();
        return read.done()
                ? awaitStreaming(
                        Optional.empty(), upstream, scope, server.timeouts().follow())
                : MoveResult.failed(read.message());
    }

    /// Waits until the server streams from `upstream`. An empty `timeline` accepts any timeline.
    ///
    /// `timeout` counts from the last progress of replay, because PostgreSQL connects to the upstream only after
    /// it has replayed its local WAL.
    MoveResult awaitStreaming(Optional<Timeline> timeline, Conninfo upstream, MoveScope scope, Duration timeout) {
        while (true) {
            Optional<Lsn> before = replayed(server.observer().observe());
            boolean ended = Pause.until(
                    () -> scope.isCancelled()
                            || isReceivingFrom(server.observer().observe(), upstream, timeline)
                            || server.observer().last().isDown(),
                    timeout,
                    20);
            Observation last = server.observer().last();
            if (scope.isCancelled()) {
                return MoveResult.PREEMPTED;
            }
            if (last.isDown()) {
                return MoveResult.failed("PostgreSQL stopped before it started streaming");
            }
            if (ended) {
                return adopt(cluster.view());
            }
            if (last.state() == ServerState.STARTING) {
                return MoveResult.RECOVERING;
            }
            boolean replaying = !replayed(last).equals(before)
                    || server.observer().progress().isRecovering(timeout);
            if (!replaying || (last.streams() && !isReceivingFrom(last, upstream, Optional.empty()))) {
                return MoveResult.failed("streaming did not start within " + timeout.toSeconds() + " s");
            }
        }
    }

    MoveResult adopt(ClusterView view) {
        cluster.durable().change(standing -> standing.adopt(view.term(), view.version()));
        cluster.heartbeats().publish();
        return MoveResult.DONE;
    }

    /// Returns false if the move is canceled first.
    private boolean ensureSlot(Conninfo upstream, MoveScope scope) throws SQLException, IOException {
        String slot = server.streaming().slot();
        return !server.replication().slots()
                || scope.call(() -> upstreams.createSlot(upstream, slot)).isPresent();
    }

    private static boolean isReceivingFrom(Observation observation, Conninfo upstream, Optional<Timeline> timeline) {
        ServerStatus status = observation.status();
        return observation.streams()
                && status != null
                && status.receiver().isConnectedTo(upstream)
                && timeline.filter(wanted -> !wanted.equals(status.wal().timeline()))
                        .isEmpty();
    }

    private static Optional<Lsn> replayed(Observation observation) {
        return ElectionResponder.position(observation).map(position -> position.replayed());
    }

    private Conninfo conninfo(NodeId node) throws IOException {
        return server.streaming().conninfoOf(cluster.view(), node);
    }

    /// The event is a failover follow only if the node was a member before the failover. `previousTerm` is the term
    /// it had adopted until then.
    void emitFollowEvent(NodeId upstream, Term previousTerm) {
        ClusterView view = cluster.view();
        boolean failedOver = view.policy()
                .failedOver()
                .filter(last -> last.term().equals(view.term()))
                .isPresent();
        boolean wasMember = previousTerm.isAbove(Term.NONE) && view.term().isAbove(previousTerm);
        EventKind kind = view.isPrimary(upstream) && failedOver && wasMember
                ? EventKind.FAILOVER_FOLLOW
                : EventKind.STANDBY_FOLLOW;
        cluster.events()
                .emit(kind, Events.Content.succeeded("Streaming from " + view.nameOf(upstream), facts(view, upstream)));
    }

    private static Map<String, String> facts(ClusterView view, NodeId upstream) {
        return view.member(upstream)
                .map(member -> Map.of(
                        "upstream", upstream.toString(),
                        "upstream_name", member.profile().name(),
                        "upstream_conninfo", member.profile().address().conninfo()))
                .orElse(Map.of("upstream", upstream.toString()));
    }
}
