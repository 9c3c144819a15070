package io.pgbaton.failover.decide.membership;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Maintains the set of synchronous standbys (rule F5). The set changes in the view first and on the primary
/// afterwards, so an election consults the members of every set that may be in effect.
public final class SynchronousSet {

    private static final ClusterPolicy.Synchronous EMPTY = new ClusterPolicy.Synchronous(0, List.of());

    /// A heartbeat lists at most this many attached standbys.
    private static final int MAX_REPORTED_STANDBYS = 32;

    private static final Duration INHERITED_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RECONNECT_TIME = Duration.ofSeconds(2);

    /// Patroni's default `loop_wait`, after which it replaces a standby that has disconnected.
    private static final Duration DISCONNECTED_TIMEOUT = Duration.ofSeconds(10);

    private final Situation situation;
    private final DecisionBuilder draft;
    private final SynchronousRules.Rule rule;
    private final Optional<ClusterPolicy.Synchronous> current;

    public SynchronousSet(Situation situation, DecisionBuilder draft) {
        this.situation = situation;
        this.draft = draft;
        this.rule = situation.synchronousRule();
        this.current = situation.view().policy().commitsWaitFor();
    }

    /// Updates the set while the primary is writable. A standby leaves the set when it stops being electable, which
    /// takes a sustained outage.
    ///
    /// @param successor the standby to which an operation is about to switch over
    public void update(Optional<NodeId> successor) {
        if (!situation.of(situation.primary()).is(NodeCondition.WRITABLE) || awaitsInheritedStandbys()) {
            return;
        }
        desired(successor)
                .filter(next -> !next.equals(current.orElse(EMPTY)) || isBlockedByInheritedSet())
                .ifPresent(this::change);
    }

    private Optional<ClusterPolicy.Synchronous> desired(Optional<NodeId> successor) {
        return switch (rule.mode()) {
            case OFF -> Optional.of(EMPTY);
            case ON -> Optional.of(of(eligible(successor)));
            case STRICT -> strictSet(eligible(successor));
        };
    }

    /// The first set replaces one that another manager chose, and should have the same standbys (rule C4).
    private boolean awaitsInheritedStandbys() {
        return current.isEmpty()
                && rule.mode() != SynchronousRules.Mode.OFF
                && !situation.phaseLasted(INHERITED_TIMEOUT)
                && reportedSynchronous()
                        .map(reported -> situation.view().members().stream()
                                        .filter(member -> isSynchronous(member.node()) && isEligible(member))
                                        .count()
                                < reported.size())
                        .orElseGet(this::selectsSinceRegistration);
    }

    /// An agent measures its server only after the registration, so an adopted primary reports its standbys late.
    private boolean selectsSinceRegistration() {
        return selectsByPriority() && situation.managed().task() == null;
    }

    private boolean isBlockedByInheritedSet() {
        return current.isEmpty()
                && rule.mode() == SynchronousRules.Mode.ON
                && situation.phaseLasted(INHERITED_TIMEOUT)
                && situation
                        .of(situation.primary())
                        .readiness()
                        .map(Readiness::unconfirmed)
                        .isPresent();
    }

    private Optional<List<String>> reportedSynchronous() {
        return situation
                .of(situation.primary())
                .readiness()
                .map(Readiness::vitals)
                .map(ServerVitals::synchronousStandbys);
    }

    private boolean isSynchronous(NodeId node) {
        return current.map(set -> set.has(node))
                .orElseGet(() -> reportedSynchronous().orElse(List.of()).contains(situation.name(node)));
    }

    private boolean selectsByPriority() {
        return situation.view().policy().overrides().selectsByPriority();
    }

    private NavigableSet<NodeId> eligible(Optional<NodeId> successor) {
        Stream<NodeId> nodes =
                situation.view().members().stream().filter(this::isEligible).map(ClusterView.Member::node);
        if (selectsByPriority()) {
            nodes = nodes.sorted(Comparator.comparing(this::isLeaving)
                            .thenComparing(node -> !successor.equals(Optional.of(node)))
                            .thenComparingInt(
                                    node -> -situation.view().tagsOf(node).syncPriority())
                            .thenComparing(this::isManual)
                            .thenComparing(node -> !isSynchronous(node))
                            .thenComparing(Comparator.naturalOrder()))
                    .limit(rule.standbys());
        }
        return nodes.collect(Collectors.toCollection(TreeSet::new));
    }

    /// As the only synchronous standby, such a node would prevent every automatic failover.
    private boolean isManual(NodeId node) {
        return !situation.view().member(node).orElseThrow().profile().election().automatic();
    }

    /// Without a quorum, commits block as soon as one synchronous standby stops.
    private boolean isLeaving(NodeId node) {
        return situation.managed().drains(node)
                || situation.isDetached(node, RECONNECT_TIME)
                || !situation.isReporting(node);
    }

    /// Whether strict mode would have too few synchronous standbys without this node.
    public static boolean isIndispensable(Situation situation, NodeId node) {
        boolean waitsForIt = situation.view().policy().commitsWaitFor().stream().anyMatch(set -> set.has(node));
        return waitsForIt
                && countOthers(situation, node) < situation.synchronousRule().minimum();
    }

    /// Whether enough other standbys can confirm commits.
    public static boolean hasReplacement(Situation situation, NodeId node) {
        return countOthers(situation, node) >= situation.synchronousRule().standbys();
    }

    private static long countOthers(Situation situation, NodeId node) {
        return situation.view().members().stream()
                .filter(member -> !member.node().equals(node) && mayConfirm(situation, member))
                .count();
    }

    private ClusterPolicy.Synchronous of(Collection<NodeId> standbys) {
        return new ClusterPolicy.Synchronous(Math.min(rule.standbys(), standbys.size()), List.copyOf(standbys));
    }

    /// The set stays as it is until enough standbys are available. After that it never shrinks below the minimum,
    /// and commits wait for standbys that are down (rule F5c).
    private Optional<ClusterPolicy.Synchronous> strictSet(NavigableSet<NodeId> eligible) {
        boolean active = current.filter(set -> set.required() > 0 && !set.has(situation.primary()))
                .isPresent();
        if (eligible.size() < rule.minimum()) {
            if (!active) {
                return Optional.empty();
            }
            fill(
                    eligible,
                    situation.primary(),
                    rule.minimum(),
                    current.orElse(EMPTY).standbys());
        }
        return Optional.of(of(eligible));
    }

    /// Adds unavailable standbys to a strict set, starting with `preferred`. If no server is outside the primary's
    /// location, the primary becomes its own standby, which blocks all commits.
    private void fill(Set<NodeId> set, NodeId primary, int required, List<NodeId> preferred) {
        Stream<NodeId> others = situation.view().members().stream()
                .map(ClusterView.Member::node)
                .filter(node -> rule.zoneAware()
                        && situation.isServer(node)
                        && situation.view().tagsOf(node).mayBeSynchronous());
        Stream.concat(preferred.stream(), others)
                .distinct()
                .filter(node -> !set.contains(node) && rule.allows(situation.view(), primary, node))
                .limit(Math.max(0, required - set.size()))
                .toList()
                .forEach(set::add);
        if (set.isEmpty()) {
            set.add(primary);
        }
    }

    public static boolean mayConfirm(Situation situation, ClusterView.Member member) {
        return member.electable()
                && !situation.isImpersonated(member.node())
                && situation.view().tagsOf(member.node()).mayBeSynchronous()
                && situation.synchronousRule().allows(situation.view(), situation.primary(), member.node())
                && member.profile().kind() == NodeProfile.Kind.SERVER
                && member.profile().election().priority() > 0
                && situation.primary().equals(member.upstream());
    }

    private boolean isEligible(ClusterView.Member member) {
        return mayConfirm(situation, member)
                && !isDisconnected(member)
                && (current.filter(set -> set.has(member.node())).isPresent()
                        || (isStreamingSteadily(member.node()) && isAttached(member)));
    }

    /// A silent standby stays electable for two leases, but cannot confirm a commit once its connection has ended.
    private boolean isDisconnected(ClusterView.Member member) {
        return situation
                .of(situation.primary())
                .lastHeartbeat()
                .filter(last -> situation
                                .evidence()
                                .silence(member.node(), last.answeredAt())
                                .compareTo(DISCONNECTED_TIMEOUT)
                        >= 0)
                .map(last -> last.heartbeat().server().replication())
                .map(Heartbeat.Replication::attached)
                .filter(attached -> attached.size() < MAX_REPORTED_STANDBYS)
                .filter(attached -> attached.stream()
                        .noneMatch(child -> isStream(child, member.profile().name())))
                .isPresent();
    }

    /// Commits must never wait for a name that is ambiguous or that the primary does not list as attached.
    private boolean isAttached(ClusterView.Member member) {
        String name = member.profile().name();
        boolean uniqueName = situation.view().members().stream()
                .noneMatch(other -> !other.node().equals(member.node())
                        && NodeName.same(other.profile().name(), name));
        List<String> attached = attached();
        boolean listed =
                attached.size() >= MAX_REPORTED_STANDBYS || attached.stream().anyMatch(child -> isStream(child, name));
        return NodeName.isUsable(name) && uniqueName && listed;
    }

    private List<String> attached() {
        return situation
                .of(situation.primary())
                .heartbeat()
                .map(heartbeat -> heartbeat.server().replication())
                .map(Heartbeat.Replication::attached)
                .orElse(List.of());
    }

    /// `child` has the form `application_name:state`.
    private static boolean isStream(String child, String name) {
        int colon = child.lastIndexOf(':');
        return colon >= 0
                && child.substring(colon + 1).equals("streaming")
                && NodeName.same(child.substring(0, colon), name);
    }

    private boolean isStreamingSteadily(NodeId node) {
        return situation.isReporting(node)
                && situation
                        .of(node)
                        .lastHeartbeat()
                        .filter(last -> last.condition() == NodeCondition.STREAMING)
                        .filter(last -> last.upstream()
                                .filter(situation.primary()::equals)
                                .isPresent())
                        .filter(last -> last.lasted(situation.moment()).compareTo(Membership.MIN_DETACHED_TIME) >= 0)
                        .isPresent();
    }

    private void change(ClusterPolicy.Synchronous next) {
        boolean lost = next.required() == 0 && rule.mode() != SynchronousRules.Mode.OFF;
        Reason reason = lost ? Reason.SYNCHRONOUS_SET_EMPTY : Reason.SYNCHRONOUS_SET_CHANGED;
        draft.setPolicy(situation.view().policy().with(next));
        draft.phase(situation.view().phase(), new DecisionBuilder.Justification(reason, describe(next)));
        emit(next, reason);
    }

    public static boolean isStrict(Situation situation) {
        return situation.synchronousRule().mode() == SynchronousRules.Mode.STRICT;
    }

    /// Returns and reports the set of a newly registered primary, which has no standby yet (rule C1). In strict mode
    /// the set is the primary itself. It never confirms its own commits, so they block until standbys replace it.
    public ClusterPolicy.@Nullable Synchronous atRegistration(NodeId primary) {
        if (isStrict(situation)) {
            draft.emit(EventDraft.of(
                            EventKind.SYNCHRONOUS_DEGRADED,
                            "Commits block until enough synchronous standbys are streaming")
                    .because(Reason.SYNCHRONOUS_SET_EMPTY)
                    .with("required", Integer.toString(rule.minimum()))
                    .with("standbys", ""));
            return new ClusterPolicy.Synchronous(1, List.of(primary));
        }
        if (current.filter(set -> set.required() > 0).isPresent()) {
            emit(EMPTY, Reason.SYNCHRONOUS_SET_EMPTY);
        }
        return current.isPresent() ? EMPTY : null;
    }

    private void emit(ClusterPolicy.Synchronous next, Reason reason) {
        EventKind kind =
                reason == Reason.SYNCHRONOUS_SET_EMPTY ? EventKind.SYNCHRONOUS_DEGRADED : EventKind.SYNCHRONOUS_CHANGED;
        draft.emit(EventDraft.of(kind, describe(next))
                .because(reason)
                .with("required", Integer.toString(next.required()))
                .with("standbys", names(next)));
    }

    private String describe(ClusterPolicy.Synchronous set) {
        return set.required() == 0
                ? "Commits do not wait for any standby"
                : "Commits wait for " + set.required() + " of " + names(set);
    }

    private String names(ClusterPolicy.Synchronous set) {
        return set.standbys().stream().map(situation::name).collect(Collectors.joining(", "));
    }

    /// Returns the policy that applies from the first commit of `chosen`, which leaves the set. In strict mode the
    /// former primary fills its place if necessary. Otherwise only the standbys that promised remain. Above the
    /// minimum, commits wait for no more standbys than have promised.
    public ClusterPolicy afterPromotionOf(NodeId chosen, FreezeAnswers answers) {
        ClusterPolicy policy = situation.view().policy();
        if (current.filter(set -> set.required() > 0).isEmpty()
                || situation.view().isPrimary(chosen)) {
            return policy;
        }
        NavigableSet<NodeId> left = new TreeSet<>(current.orElseThrow().standbys());
        answers.promised().stream()
                .map(Candidate::node)
                // a failed candidate left the set when it was chosen
                .filter(node -> rule.zoneAware()
                        || selectsByPriority()
                        || situation.view().isPrimary(node))
                .filter(node -> situation.view().tagsOf(node).mayBeSynchronous())
                .forEach(left::add);
        left.removeIf(node -> !rule.allows(situation.view(), chosen, node));
        long promised = left.stream().filter(answers::hasPromised).count();
        int required = (int) Math.min(current.orElseThrow().required(), Math.max(promised, rule.minimum()));
        if (rule.mode() == SynchronousRules.Mode.STRICT) {
            fill(left, chosen, required, List.of(situation.primary()));
        } else {
            left.removeIf(node -> !answers.hasPromised(node));
        }
        ClusterPolicy.Synchronous next =
                new ClusterPolicy.Synchronous(Math.min(required, left.size()), List.copyOf(left));
        if (next.required() == 0) {
            emit(next, Reason.SYNCHRONOUS_SET_EMPTY);
        }
        return policy.with(next);
    }
}
