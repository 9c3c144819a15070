package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.decide.Lineage;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.failover.ElectionResponder;
import io.pgbaton.agent.failover.LineageTracker;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveScope;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.postgres.wal.WalComparison;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;

/// Determines whether this server's WAL is part of the primary's timeline history (rules F8, R2, R4).
final class TimelineComparison {

    private final ServerContext server;
    private final ClusterContext cluster;
    private final UpstreamQuery upstreams;
    private final LineageTracker lineage;
    private final WalComparison walComparison;

    TimelineComparison(ServerContext server, ClusterContext cluster, UpstreamQuery upstreams, LineageTracker lineage) {
        this.server = server;
        this.cluster = cluster;
        this.upstreams = upstreams;
        this.lineage = lineage;
        this.walComparison = new WalComparison(Sessions.of(server.config()), server.directory());
    }

    /// The result of the comparison.
    ///
    /// @param upstream the node to stream from
    /// @param source the primary, whose history is authoritative
    /// @param positions the primary's timeline and this server's position
    /// @param reusedTimeline a local timeline whose number the primary uses for a different timeline
    record Plan(
            NodeId upstream,
            NodeId source,
            Positions positions,
            Optional<ClusterView.Opened> reusedTimeline,
            Optional<TimelineHistory.Divergence> divergence) {

        boolean isCompatible() {
            return reusedTimeline.isEmpty() && divergence.isEmpty();
        }

        /// Whether the upstream is the primary. Another standby may not have switched timelines yet, or may
        /// lack some WAL.
        boolean isDirect() {
            return upstream.equals(source);
        }

        Plan withUpstream(NodeId newUpstream) {
            return new Plan(newUpstream, source, positions, reusedTimeline, divergence);
        }
    }

    record Positions(TimelineHistory history, FreezeAnswer.Position local) {
        Timeline timeline() {
            return history.current();
        }

        /// Returns where the primary's history leaves the local timeline, if it does.
        Optional<Lsn> fork() {
            return Optional.ofNullable(history.ends().get(local.timeline()));
        }
    }

    /// The node to stream from, and whether the agent's record of the local timelines is sufficient (see
    /// [Lineage#compare]).
    record Target(NodeId upstream, boolean trusting) {}

    /// Returns empty if `scope` was canceled before the primary responded.
    Optional<Plan> plan(Target target, MoveScope scope) throws SQLException, IOException {
        ClusterView view = cluster.view();
        NodeId source = view.primary().orElse(target.upstream());
        Optional<UpstreamQuery.Identity> identity = identify(view, source, scope);
        if (identity.isEmpty()) {
            return Optional.empty();
        }
        TimelineHistory remote = identity.get().history();
        FreezeAnswer.Position local = position(view, source, identity.get());
        Optional<Lineage.Comparison> relation = relation(target, local, remote, scope);
        Optional<TimelineHistory.Divergence> divergence = divergence(remote, local);
        return relation.map(result -> new Plan(
                target.upstream(),
                source,
                new Positions(remote, local),
                result instanceof Lineage.Comparison.Different(var opened) ? Optional.of(opened) : Optional.empty(),
                divergence));
    }

    /// Returns the WAL that a rewind or clone according to `plan` discards. It can start on an earlier timeline if
    /// the primary does not share the local one.
    Optional<TimelineHistory.Divergence> discarded(Plan plan) throws IOException {
        Optional<Timeline> unshared = plan.reusedTimeline()
                .map(ClusterView.Opened::timeline)
                .or(() -> plan.divergence()
                        .filter(divergence -> divergence.fork().isEmpty())
                        .map(TimelineHistory.Divergence::timeline));
        if (unshared.isEmpty()) {
            return plan.divergence();
        }
        FreezeAnswer.Position local = plan.positions().local();
        Lsn end = new LocalWalEnd(server).read(local, local.furthest());
        return Optional.of(server.directory()
                .history(local.timeline())
                .beyond(plan.positions().history(), unshared.get(), end));
    }

    /// Only complete records count. The received position can be inside a record, and a restart forgets it.
    private Optional<TimelineHistory.Divergence> divergence(TimelineHistory remote, FreezeAnswer.Position local) {
        return remote.current().equals(local.timeline())
                ? Optional.empty()
                : remote.divergence(local.timeline(), new LocalWalEnd(server).read(local, local.furthest()));
    }

    /// Records that a rewind has put the data directory on `timeline` of the primary in `view`. The server may then
    /// stream after a restart, which it must do to become consistent.
    void recordRewind(ClusterView view, Timeline timeline) {
        if (view.term().equals(cluster.view().term())) {
            lineage.recordCopy(view, timeline);
        }
    }

    /// Whether the history of `primary` is consistent with this server streaming from it (rule C1). A timeline that the
    /// lineage does not account for is no objection, because the stream may have just delivered it.
    boolean confirmsStream(ClusterView view, NodeId primary, MoveScope scope) throws SQLException, IOException {
        Optional<UpstreamQuery.Identity> identity = identify(view, primary, scope);
        if (identity.isEmpty()) {
            return false;
        }
        TimelineHistory remote = identity.get().history();
        FreezeAnswer.Position local = position(view, primary, identity.get());
        Lineage.Comparison relation = lineage.compare(view, server.directory().history(local.timeline()), remote, true);
        return !(relation instanceof Lineage.Comparison.Different)
                && divergence(remote, local).isEmpty();
    }

    /// Whether the local timeline's number is ambiguous, so that the server must not stream unchecked (rule R4).
    boolean isInDoubt() {
        return lineage.isInDoubt(cluster.view(), server.directory().highestTimeline());
    }

    private Optional<UpstreamQuery.Identity> identify(ClusterView view, NodeId source, MoveScope scope)
            throws SQLException, IOException {
        var address = server.streaming().forStreaming(server.streaming().conninfoOf(view, source));
        return scope.call(() -> upstreams.identify(address));
    }

    private FreezeAnswer.Position position(ClusterView view, NodeId source, UpstreamQuery.Identity remote)
            throws IOException {
        Observation observation = server.observer().observe();
        if (observation.systemId() != null && !observation.systemId().equals(remote.systemId())) {
            throw new IOException(view.nameOf(source) + " has system identifier " + remote.systemId()
                    + ", but the local data directory has " + observation.systemId());
        }
        return ElectionResponder.position(observation)
                .orElseThrow(() -> new IOException("the local server is not responding"));
    }

    private Optional<Lineage.Comparison> relation(
            Target target, FreezeAnswer.Position local, TimelineHistory remote, MoveScope scope)
            throws SQLException, IOException {
        ClusterView view = cluster.view();
        lineage.settle(local.timeline());
        TimelineHistory localHistory = server.directory().history(local.timeline());
        Lineage.Comparison relation = lineage.compare(view, localHistory, remote, target.trusting());
        if (!(relation instanceof Lineage.Comparison.Undetermined undetermined)) {
            return Optional.of(relation);
        }
        var source = server.streaming().conninfoOf(view, view.primary().orElse(target.upstream()));
        Lsn end = new LocalWalEnd(server).read(local, local.furthest());
        return scope.call(() -> walComparison.matches(source, remote, local.timeline(), end))
                .map(same -> undetermined.resolve(same.orElse(!undetermined.unexplained())));
    }
}
