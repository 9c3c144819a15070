package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A fluent builder for the state of node 2 in a three-node cluster.
public record Situations(
        DecisionLog log,
        NodeState standing,
        MoveSituation.Lease lease,
        MoveSituation.Server server,
        MoveSituation.AgentHistory past) {

    static final LeaseRules RULES = LeaseRules.of(Duration.ofSeconds(3), Duration.ofMillis(500));
    static final long NOW = 100_000;
    static final MoveSituation.Lease NO_LEASE = new MoveSituation.Lease(LeaseClock.none(RULES), NOW, false);

    public static final ClusterId CLUSTER = new ClusterId("orders");
    static final NodeId ME = new NodeId(2);
    static final SystemId SYSTEM = new SystemId("77");

    static Situations atTerm(long term) {
        return new Situations(
                DecisionLog.unread(CLUSTER, ME),
                NodeState.NEW.adopt(new Term(term), 0),
                NO_LEASE,
                server(ServerState.RUNNING, Role.STANDBY),
                historyOf(true, false, 0, true, Long.MAX_VALUE));
    }

    static MoveSituation.Server server(ServerState state, Role role) {
        return serverOf(state, role, SYSTEM, MoveSituation.Upstream.NONE);
    }

    public static ClusterView view(long version, long term, int primary, Phase phase) {
        List<ClusterView.Member> members = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> new ClusterView.Member(
                        new NodeId(node), profile(node), true, node == primary ? null : new NodeId(primary)))
                .toList();
        return new ClusterView(
                CLUSTER,
                version,
                new ClusterView.Reign(new Term(term), new NodeId(primary), SYSTEM, null),
                phase,
                members);
    }

    private static NodeProfile profile(int node) {
        return new NodeProfile(
                "n" + node,
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=h" + node, "http://h" + node),
                new NodeProfile.Software("1", 150000));
    }

    Situations steady(long term, int primary) {
        return withView(term, primary, new Phase.Steady());
    }

    /// The view registers this agent installation for the node (rule D2).
    Situations withInstallation(String installation, long term, int primary) {
        ClusterView all = view(1, term, primary, new Phase.Steady());
        List<ClusterView.Member> members = all.members().stream()
                .map(member -> new ClusterView.Member(
                        member.node(),
                        new NodeProfile(
                                member.profile().name(),
                                member.profile().kind(),
                                member.profile().election(),
                                member.profile().address(),
                                new NodeProfile.Software("1", 150000, installation)),
                        member.electable(),
                        member.upstream()))
                .toList();
        ClusterView named = new ClusterView(CLUSTER, 1, all.reign(), all.phase(), members);
        return withDecision(new Decision.ViewChanged(named, 0, Reason.NODE_CHANGED, ""));
    }

    /// This node is the primary and no other node is electable.
    Situations alone(long term) {
        ClusterView all = view(1, term, ME.value(), new Phase.Steady());
        List<ClusterView.Member> members = all.members().stream()
                .map(member -> new ClusterView.Member(
                        member.node(), member.profile(), member.node().equals(ME), member.upstream()))
                .toList();
        ClusterView view = new ClusterView(CLUSTER, 1, all.reign(), all.phase(), members);
        return withDecision(new Decision.ViewChanged(view, 0, Reason.NODE_CHANGED, ""));
    }

    /// F10: this node, primary on timeline 1, is given the newer `term`.
    Situations reaffirmed(long term) {
        return withView(onTimeline(
                view(nextVersion(), term, ME.value(), new Phase.Promoting(ME, Reason.PRIMARY_CAME_BACK, null))));
    }

    /// The election of term `next` opens while this node is the primary on timeline 1.
    Situations elected(long next) {
        Phase phase = new Phase.Freezing(new Term(next), Reason.PRIMARY_SILENT, false, null);
        Situations opened =
                withView(onTimeline(view(nextVersion(), log.view().term().value(), ME.value(), phase)));
        return opened.withDecision(
                new Decision.Freeze(CLUSTER, opened.log.view().version(), new Term(next), false));
    }

    /// Opens the election of term `next`, keeping the current view's members.
    Situations electedAgain(long next) {
        ClusterView all = log.view();
        Phase phase = new Phase.Freezing(new Term(next), Reason.PRIMARY_SILENT, false, null);
        ClusterView view = new ClusterView(CLUSTER, all.version() + 1, all.reign(), phase, all.members());
        return withView(view).withDecision(new Decision.Freeze(CLUSTER, view.version(), new Term(next), false));
    }

    private static ClusterView onTimeline(ClusterView view) {
        ClusterView.Reign reign = view.reign();
        ClusterView.Reign begun =
                new ClusterView.Reign(reign.term(), reign.primary(), reign.systemId(), new Timeline(1));
        return new ClusterView(view.cluster(), view.version(), begun, view.phase(), view.members());
    }

    /// A registration has made `primary` the only member (rule C1).
    Situations registered(long term, int primary) {
        ClusterView all = view(nextVersion(), term, primary, new Phase.Steady());
        return withView(new ClusterView(
                CLUSTER,
                all.version(),
                all.reign(),
                all.phase(),
                List.of(all.members().get(primary - 1))));
    }

    Situations promoting(long term, int primary) {
        return withView(term, primary, new Phase.Promoting(null, Reason.FURTHEST_LSN, null));
    }

    Situations freezing(long term, int primary, long next) {
        Situations opened =
                withView(term, primary, new Phase.Freezing(new Term(next), Reason.PRIMARY_RELEASED, true, null));
        return opened.withDecision(
                new Decision.Freeze(CLUSTER, opened.log.view().version(), new Term(next), true));
    }

    Situations promoting(long term, int primary, int former) {
        return withView(term, primary, new Phase.Promoting(new NodeId(former), Reason.FURTHEST_LSN, null));
    }

    /// This node's last grant has not expired yet.
    Situations granted() {
        return new Situations(log, standing, new MoveSituation.Lease(lease.clock(), lease.now(), true), server, past);
    }

    private Situations withView(long term, int primary, Phase phase) {
        return withView(view(nextVersion(), term, primary, phase));
    }

    private Situations withView(ClusterView view) {
        return withDecision(new Decision.ViewChanged(view, log.view().version(), Reason.NODE_CHANGED, ""));
    }

    private long nextVersion() {
        return log.view().version() + 1;
    }

    Situations withDecision(Decision decision) {
        return new Situations(log.read(decision), standing, lease, server, past);
    }

    Situations promoteMe(long term) {
        return withDecision(new Decision.Promote(CLUSTER, log.view().version(), new Term(term), ME, null));
    }

    Situations withState(NodeState changed) {
        return new Situations(log, changed, lease, server, past);
    }

    Situations server(MoveSituation.Server changed) {
        return new Situations(log, standing, lease, changed, past);
    }

    Situations serverIs(ServerState state, Role role) {
        return server(server(state, role));
    }

    Situations following(int upstream, boolean attached, long detachedMillis) {
        return server(serverOf(
                ServerState.RUNNING,
                Role.STANDBY,
                SYSTEM,
                new MoveSituation.Upstream(new NodeId(upstream), attached, detachedMillis)));
    }

    Situations past(MoveSituation.AgentHistory changed) {
        return new Situations(log, standing, lease, server, changed);
    }

    Situations fencedAgo(long millisAgo) {
        return past(historyOf(
                past.caughtUp(), past.rebuildIncomplete(), past.answeredFreezes(), past.cloneAllowed(), millisAgo));
    }

    /// This node holds the lease of `term` through Kafka for another `leftMillis`.
    Situations leased(long term, long leftMillis) {
        LeaseClock candidate = LeaseClock.none(RULES)
                .lead(new LeaseClock.Leadership(new Term(term), 0, Set.of()), NOW - RULES.length());
        long sentAt = NOW + leftMillis - RULES.length();
        LeaseClock clock = candidate.claimSent("own", sentAt).claimRead("own", true, sentAt + 1);
        return new Situations(log, standing, new MoveSituation.Lease(clock, NOW, false), server, past);
    }

    Situations unleased() {
        return new Situations(log, standing, NO_LEASE, server, past);
    }

    /// The node and its lease have adopted the current view.
    Situations adopted() {
        ClusterView view = log.view();
        LeaseClock leads = lease.clock().lead(LeaseClock.Leadership.of(view, ME), lease.now());
        NodeState acts = standing.adopt(view.term(), view.version());
        return new Situations(log, acts, new MoveSituation.Lease(leads, lease.now(), false), server, past);
    }

    Move next() {
        return next(past.caughtUp() ? NodeMode.MANAGED : NodeMode.WITHOUT_KAFKA, false);
    }

    Move next(NodeMode mode, boolean stopping) {
        return Reconciler.next(new MoveSituation(mode, log, standing, lease, server, past, stopping));
    }

    static MoveSituation.Server serverOf(
            ServerState state, @Nullable Role role, @Nullable SystemId system, MoveSituation.Upstream upstream) {
        return serverOf(state, role, system, upstream, true);
    }

    static MoveSituation.Server serverOf(
            ServerState state,
            @Nullable Role role,
            @Nullable SystemId system,
            MoveSituation.Upstream upstream,
            boolean responsive) {
        return new MoveSituation.Server(state, role, system, upstream, responsive, false);
    }

    static MoveSituation.AgentHistory historyOf(
            boolean caughtUp, boolean incomplete, long answered, boolean mayClone, long fencedAgo) {
        return historyOf(caughtUp, incomplete, answered, mayClone, fencedAgo, null, null);
    }

    static MoveSituation.AgentHistory historyOf(
            boolean caughtUp,
            boolean incomplete,
            long answered,
            boolean mayClone,
            long fencedAgo,
            @Nullable RequestId cloned,
            @Nullable String installation) {
        return new MoveSituation.AgentHistory(
                caughtUp, incomplete, answered, mayClone, fencedAgo, cloned, installation, null);
    }
}
