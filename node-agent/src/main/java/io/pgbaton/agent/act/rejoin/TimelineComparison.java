package io.pgbaton.agent.act.rejoin;

import io.pgbaton.agent.act.context.ClusterContext;
import io.pgbaton.agent.act.context.LineageTracker;
import io.pgbaton.agent.act.context.MoveScope;
import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.act.promote.ElectionResponder;
import io.pgbaton.agent.act.upkeep.ReplicationSettings;
import io.pgbaton.agent.moves.Lineage;
import io.pgbaton.agent.moves.TimelineHistory;
import io.pgbaton.agent.observe.Observation;
import io.pgbaton.agent.postgres.session.Sessions;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.postgres.wal.WalComparison;
import io.pgbaton.contracts.decision.ClusterView;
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
    private final ReplicationSettings replicationSettings;
    private final UpstreamQuery upstreams;
    private final LineageTracker lineage;
    private final WalComparison logs;

    TimelineComparison(
            ServerContext server,
            ClusterContext cluster,
            ReplicationSettings replicationSettings,
            UpstreamQuery upstreams,
            LineageTracker lineage) {
        this.server = server;
        this.cluster = cluster;
        this.replicationSettings = replicationSettings;
        this.upstreams = upstreams;
        this.lineage = lineage;
        this.logs = new WalComparison(Sessions.of(server.config()), server.directory());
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
            Course course,
            Optional<ClusterView.Opened> taken,
            Optional<TimelineHistory.Divergence> divergence) {

        boolean fits() {
            return taken.isEmpty() && divergence.isEmpty();
        }

        /// Whether the upstream is the primary. Another standby may not have switched timelines yet, or may lack
        /// some WAL.
        boolean isDirect() {
            return upstream.equals(source);
        }

        Plan by(NodeId another) {
            return new Plan(another, source, course, taken, divergence);
        }
    }

    record Course(Timeline timeline, FreezeAnswer.Position own) {}

    /// The node to stream from, and whether the agent's record of the local timelines is sufficient (see
    /// [Lineage#kinship]).
    record Target(NodeId upstream, boolean trusting) {}

    /// Returns empty if `scope` was canceled before the primary responded.
    Optional<Plan> plan(Target target, MoveScope scope) throws SQLException, IOException {
        ClusterView view = cluster.decisions().log().view();
        NodeId source = view.primary().orElse(target.upstream());
        var address = replicationSettings.forStreaming(replicationSettings.known(view, source));
        Optional<UpstreamQuery.Identity> identity = scope.ask(() -> upstreams.identify(address));
        if (identity.isEmpty()) {
            return Optional.empty();
        }
        TimelineHistory theirs = identity.get().history();
        FreezeAnswer.Position own = position(view, source, identity.get());
        Optional<Lineage.Kinship> kinship = kinship(target, own, theirs, scope);
        return kinship.map(told -> new Plan(
                target.upstream(),
                source,
                new Course(theirs.current(), own),
                told instanceof Lineage.Kinship.Other(var opened) ? Optional.of(opened) : Optional.empty(),
                theirs.divergence(own.timeline(), own.furthest())));
    }

    private FreezeAnswer.Position position(ClusterView view, NodeId source, UpstreamQuery.Identity theirs)
            throws IOException {
        Observation seen = server.observer().look();
        if (seen.systemId() != null && !seen.systemId().equals(theirs.systemId())) {
            throw new IOException(view.nameOf(source) + " has system identifier " + theirs.systemId()
                    + ", but the local data directory has " + seen.systemId());
        }
        return ElectionResponder.position(seen).orElseThrow(() -> new IOException("the local server is not responding"));
    }

    private Optional<Lineage.Kinship> kinship(
            Target target, FreezeAnswer.Position own, TimelineHistory theirs, MoveScope scope)
            throws SQLException, IOException {
        ClusterView view = cluster.decisions().log().view();
        lineage.settle(own.timeline());
        TimelineHistory ours = server.directory().history(own.timeline());
        Lineage.Kinship kinship = lineage.kinship(view, ours, theirs, target.trusting());
        if (!(kinship instanceof Lineage.Kinship.Untold untold)) {
            return Optional.of(kinship);
        }
        var source = replicationSettings.known(view, view.primary().orElse(target.upstream()));
        return scope.ask(() -> logs.same(source, theirs, own.timeline(), own.furthest()))
                .map(same -> untold.told(same.orElse(!untold.strange())));
    }
}
