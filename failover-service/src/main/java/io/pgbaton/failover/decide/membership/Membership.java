package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Maintains the cluster's members and their electability (rules M1, M2). All changes of one decision produce a
/// single new view version.
public final class Membership {

    /// A reconnecting WAL receiver or a restarting agent must not cause a new view version.
    static final Duration MIN_DETACHED_TIME = Duration.ofSeconds(5);

    private final Situation situation;
    private final DecisionBuilder draft;
    private final List<DecisionBuilder.Justification> changes = new ArrayList<>();

    private Membership(Situation situation, DecisionBuilder draft) {
        this.situation = situation;
        this.draft = draft;
    }

    public static void update(Situation situation, DecisionBuilder draft) {
        Membership membership = new Membership(situation, draft);
        List<ClusterView.Member> members = new ArrayList<>(situation.view().members().stream()
                .filter(membership::stays)
                .map(membership::current)
                .toList());
        members.addAll(membership.newMembers());
        membership.write(members);
    }

    /// An unregistered node is removed only when no election, commit or downstream standby depends on it.
    private boolean stays(ClusterView.Member member) {
        NodeId node = member.node();
        boolean needed = !situation.orders().unregistered().contains(node)
                || member.electable()
                || situation.view().isPrimary(node)
                || situation.state().leaseHistory().mayWaitFor(node)
                || situation.view().members().stream().anyMatch(other -> node.equals(other.upstream()));
        if (!needed) {
            boolean witness = member.profile().kind() == NodeProfile.Kind.WITNESS;
            String name = member.profile().name();
            changes.add(new DecisionBuilder.Justification(Reason.NODE_UNREGISTERED, name + " left the cluster"));
            draft.emit(EventDraft.of(
                            witness ? EventKind.WITNESS_UNREGISTER : EventKind.STANDBY_UNREGISTER,
                            name + " was removed from the cluster")
                    .about(node)
                    .because(Reason.NODE_UNREGISTERED));
        }
        return needed;
    }

    /// Makes standbys electable that return during a promotion and are bound to its term. They can be chosen if the
    /// promotion fails (rule F9).
    public static void updateDuringPromotion(Situation situation, DecisionBuilder draft) {
        Membership membership = new Membership(situation, draft);
        membership.write(situation.view().members().stream()
                .map(membership::boundToThisTerm)
                .toList());
    }

    /// Hands over nodes whose agent was replaced (rule D2), unless this decision already changes the view.
    public static void replaceAgents(Situation situation, DecisionBuilder draft) {
        if (!draft.hasChange()) {
            Membership membership = new Membership(situation, draft);
            membership.write(situation.view().members().stream()
                    .map(membership::withReplacedAgent)
                    .toList());
        }
    }

    private ClusterView.Member withReplacedAgent(ClusterView.Member member) {
        return AgentReplacement.of(situation, member)
                .map(successor -> {
                    String name = member.profile().name();
                    changes.add(new DecisionBuilder.Justification(
                            Reason.NODE_CHANGED, name + " has a new agent, which replaces the previous one"));
                    // keep the name, since the new one may be in use; it is updated when there is a primary again
                    NodeProfile profile = new NodeProfile(
                            name,
                            successor.kind(),
                            successor.election(),
                            successor.address(),
                            successor.software(),
                            successor.upstream(),
                            successor.labels(),
                            successor.tags());
                    return new ClusterView.Member(member.node(), profile, member.electable(), member.upstream());
                })
                .orElse(member);
    }

    private void write(List<ClusterView.Member> members) {
        if (changes.isEmpty()) {
            return;
        }
        List<String> explanations =
                changes.stream().map(DecisionBuilder.Justification::explanation).toList();
        draft.members(
                members,
                new DecisionBuilder.Justification(changes.getFirst().reason(), String.join("; ", explanations)));
    }

    private ClusterView.Member current(ClusterView.Member member) {
        NodeProfile profile = profileNow(member);
        if (!profile.equals(member.profile())) {
            changes.add(new DecisionBuilder.Justification(
                    Reason.NODE_CHANGED, profile.name() + " has a new configuration"));
        }
        NodeId upstream = new CascadingReplication(situation).upstreamOf(member, profile);
        if (upstream != null && !upstream.equals(member.upstream())) {
            changes.add(new DecisionBuilder.Justification(
                    Reason.UPSTREAM_CHANGED, profile.name() + " changes its upstream to " + situation.name(upstream)));
        }
        boolean direct = upstream == null || situation.view().isPrimary(upstream);
        boolean electable = direct && electableNow(member, profile);
        if (electable != member.electable()) {
            changes.add(electability(profile.name(), electable));
        }
        return new ClusterView.Member(member.node(), profile, electable, upstream);
    }

    private static DecisionBuilder.Justification electability(String name, boolean electable) {
        return electable
                ? new DecisionBuilder.Justification(Reason.NODE_ELECTABLE, name + " is electable")
                : new DecisionBuilder.Justification(
                        Reason.NODE_NOT_ELECTABLE, name + " is not electable at the moment");
    }

    /// Keeps the existing profile of a node with two agents, which would otherwise alternate between theirs.
    private NodeProfile profileNow(ClusterView.Member member) {
        NodeEvidence node = situation.of(member.node());
        return node.isDuplicate(situation.moment())
                ? member.profile()
                : AgentReplacement.of(situation, member)
                        .or(node::described)
                        .filter(described -> mayUseName(described, member))
                        .orElse(member.profile());
    }

    private boolean mayUseName(NodeProfile described, ClusterView.Member member) {
        return NodeName.same(described.name(), member.profile().name()) || isNameFree(described.name(), member.node());
    }

    /// Node names must be unique, because `synchronous_standby_names` and operators identify standbys by name.
    private boolean isNameFree(String name, NodeId node) {
        return situation.view().members().stream()
                .noneMatch(other -> !other.node().equals(node)
                        && NodeName.same(other.profile().name(), name));
    }

    private boolean electableNow(ClusterView.Member member, NodeProfile profile) {
        if (situation.view().isPrimary(member.node())) {
            return true;
        }
        NodeEvidence node = situation.of(member.node());
        boolean promotable =
                profile.kind() == NodeProfile.Kind.SERVER && profile.election().priority() > 0;
        boolean excludedByOperator = new StandbySite(situation).excludes(member.node());
        if (!promotable || excludedByOperator || node.isDuplicate(situation.moment())) {
            return false;
        }
        if (member.electable()) {
            return !isDetached(member.node());
        }
        return node.lastHeartbeat().filter(this::followsCurrentPrimary).isPresent()
                && isKnownToPrimary(member.node())
                && situation.isReporting(member.node());
    }

    /// A primary that resumes without this service asks only the servers in its stored view (rule T1).
    private boolean isKnownToPrimary(NodeId node) {
        return situation
                .of(situation.primary())
                .currentDescription()
                .filter(described -> described.agent() == null
                        || described.agent().storedMembers().contains(node))
                .isPresent();
    }

    private boolean followsCurrentPrimary(LastHeartbeat last) {
        Heartbeat heartbeat = last.heartbeat();
        boolean followsPrimary =
                last.upstream().filter(situation.primary()::equals).isPresent();
        return last.condition() == NodeCondition.STREAMING
                && followsPrimary
                && isOfThisSystem(heartbeat)
                && heartbeat.standing().term().isAtLeast(situation.view().term());
    }

    /// Whether the standby has been silent or detached for long while the primary is healthy. No standby can stream
    /// from an unhealthy primary.
    private boolean isDetached(NodeId node) {
        boolean primaryHealthy = situation.of(situation.primary()).is(NodeCondition.WRITABLE)
                && situation.phaseLasted(MIN_DETACHED_TIME)
                && situation
                                .evidence()
                                .silence(situation.primary(), situation.moment())
                                .compareTo(situation.rules().lease().dividedBy(2))
                        < 0;
        return primaryHealthy && situation.isDetached(node, MIN_DETACHED_TIME);
    }

    private boolean isOfThisSystem(Heartbeat heartbeat) {
        return heartbeat.server().systemId() != null
                && heartbeat.server().systemId().equals(situation.view().reign().systemId());
    }

    private List<ClusterView.Member> newMembers() {
        return situation.evidence().nodes().stream()
                .filter(node -> situation.view().member(node.node()).isEmpty())
                .filter(node -> !situation.orders().unregistered().contains(node.node()))
                .filter(node -> !node.isDuplicate(situation.moment()))
                .sorted(Comparator.comparing(NodeEvidence::node))
                .flatMap(node -> admit(node).stream())
                .toList();
    }

    private Optional<ClusterView.Member> admit(NodeEvidence node) {
        if (node.described().isEmpty() || node.heartbeat().isEmpty() || !situation.isReporting(node.node())) {
            return Optional.empty();
        }
        NodeProfile profile = node.described().orElseThrow();
        if (!isNameFree(profile.name(), node.node())) {
            return Optional.empty();
        }
        Heartbeat heartbeat = node.heartbeat().orElseThrow();
        boolean witness = profile.kind() == NodeProfile.Kind.WITNESS;
        if (!witness && !(heartbeat.servesAs(Role.STANDBY) && isOfThisSystem(heartbeat))) {
            return Optional.empty();
        }
        changes.add(new DecisionBuilder.Justification(Reason.NODE_REGISTERED, profile.name() + " joined the cluster"));
        String details = profile.name() + (witness ? " joined as a witness" : " joined as a standby");
        draft.emit(EventDraft.of(witness ? EventKind.WITNESS_REGISTER : EventKind.STANDBY_REGISTER, details)
                .about(node.node())
                .because(Reason.NODE_REGISTERED)
                .with(primary()));
        if (!witness) {
            // following this view binds the standby to the term and makes it electable (rule M2)
            FollowCommands.send(situation, draft, node.node(), FollowCommands.Method.FOLLOW);
        }
        return Optional.of(new ClusterView.Member(node.node(), profile, false, witness ? null : situation.primary()));
    }

    /// Returns the data about the primary that repmgr includes in a registration event.
    private Map<String, String> primary() {
        return situation
                .view()
                .member(situation.primary())
                .map(member -> Map.of(
                        "primary", member.node().toString(),
                        "primary_name", member.profile().name(),
                        "primary_conninfo", member.profile().address().conninfo()))
                .orElse(Map.of());
    }

    private ClusterView.Member boundToThisTerm(ClusterView.Member member) {
        boolean bound = !member.electable()
                && isKnownToPrimary(member.node())
                && !new StandbySite(situation).excludes(member.node())
                && !situation.view().isPrimary(member.node())
                && member.profile().kind() == NodeProfile.Kind.SERVER
                && member.profile().election().priority() > 0
                && situation.isReporting(member.node())
                && situation.of(member.node()).heartbeat().filter(this::isBound).isPresent();
        if (!bound) {
            return member;
        }
        changes.add(electability(member.profile().name(), true));
        return new ClusterView.Member(member.node(), member.profile(), true, member.upstream());
    }

    private boolean isBound(Heartbeat heartbeat) {
        return heartbeat.servesAs(Role.STANDBY)
                && isOfThisSystem(heartbeat)
                && situation.hasFollowedLastPrimary(heartbeat)
                && heartbeat.standing().promised().isAtLeast(situation.view().term());
    }
}
