package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.result.DecisionBuilder;
import io.pgbaton.failover.decide.result.EventDraft;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.evidence.Condition;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Maintains the set of synchronous standbys (rule F5). The set changes in the view first and on the primary
/// afterwards, so an election consults the members of every set that may be in effect.
public final class SynchronousSet {

    private static final ClusterPolicy.Synchronous NOBODY = new ClusterPolicy.Synchronous(0, List.of());

    /// A heartbeat lists at most this many attached standbys.
    private static final int MOST_SHOWN = 32;

    private final Situation situation;
    private final DecisionBuilder draft;
    private final SynchronousRules.Rule rule;
    private final Optional<ClusterPolicy.Synchronous> inForce;

    public SynchronousSet(Situation situation, DecisionBuilder draft) {
        this.situation = situation;
        this.draft = draft;
        this.rule =
                situation.rules().conduct().synchronous().of(situation.view().cluster());
        this.inForce = situation.view().policy().commitsWaitFor();
    }

    /// Updates the set while the primary is writable. A standby leaves the set when it stops being electable, which
    /// takes a sustained outage.
    public void keep() {
        if (!situation.of(situation.primary()).is(Condition.WRITABLE)) {
            return;
        }
        wanted().filter(next -> !next.equals(inForce.orElse(NOBODY))).ifPresent(this::change);
    }

    private Optional<ClusterPolicy.Synchronous> wanted() {
        NavigableSet<NodeId> fit = situation.view().members().stream()
                .filter(this::isFit)
                .map(ClusterView.Member::node)
                .collect(Collectors.toCollection(TreeSet::new));
        return switch (rule.mode()) {
            case OFF -> Optional.of(NOBODY);
            case ON -> Optional.of(of(fit));
            case STRICT -> strictly(fit);
        };
    }

    /// Whether strict mode would have too few synchronous standbys without this node.
    public static boolean cannotSpare(Situation situation, NodeId node) {
        SynchronousRules.Rule rule =
                situation.rules().conduct().synchronous().of(situation.view().cluster());
        boolean waitsForIt = situation.view().policy().commitsWaitFor().stream().anyMatch(set -> set.has(node));
        long others = situation.view().members().stream()
                .filter(member -> !member.node().equals(node))
                .filter(member -> mayConfirm(situation, member))
                .count();
        return rule.mode() == SynchronousRules.Mode.STRICT && waitsForIt && others < rule.standbys();
    }

    private ClusterPolicy.Synchronous of(Collection<NodeId> standbys) {
        return new ClusterPolicy.Synchronous(Math.min(rule.standbys(), standbys.size()), List.copyOf(standbys));
    }

    /// Strict mode starts once enough standbys are available. After that the set never shrinks below the required
    /// size, and commits wait for standbys that are down.
    private Optional<ClusterPolicy.Synchronous> strictly(NavigableSet<NodeId> fit) {
        boolean begun = inForce.filter(set -> set.required() > 0).isPresent();
        if (fit.size() < rule.standbys()) {
            if (!begun) {
                return Optional.empty();
            }
            inForce.stream()
                    .flatMap(set -> set.standbys().stream())
                    .filter(node -> !situation.view().isPrimary(node) && !fit.contains(node))
                    .limit(rule.standbys() - fit.size())
                    .toList()
                    .forEach(fit::add);
        }
        return Optional.of(of(fit));
    }

    private static boolean mayConfirm(Situation situation, ClusterView.Member member) {
        return member.electable()
                && !situation.view().isPrimary(member.node())
                && member.profile().kind() == NodeProfile.Kind.SERVER
                && member.profile().election().priority() > 0
                && situation.primary().equals(member.upstream());
    }

    private boolean isFit(ClusterView.Member member) {
        return mayConfirm(situation, member)
                && (inForce.filter(set -> set.has(member.node())).isPresent()
                        || (hasStreamedForLong(member.node()) && isShown(member)));
    }

    /// Commits must never wait for a name that is ambiguous or that the primary does not list as attached.
    private boolean isShown(ClusterView.Member member) {
        String name = member.profile().name();
        boolean alone = situation.view().members().stream()
                .noneMatch(other -> !other.node().equals(member.node())
                        && NodeName.same(other.profile().name(), name));
        List<String> attached = attached();
        boolean shown = attached.size() >= MOST_SHOWN || attached.stream().anyMatch(child -> isStream(child, name));
        return NodeName.isUsable(name) && alone && shown;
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

    private boolean hasStreamedForLong(NodeId node) {
        return situation.isHeard(node)
                && situation
                        .of(node)
                        .heard()
                        .filter(heard -> heard.condition() == Condition.STREAMING)
                        .filter(heard -> heard.upstream()
                                .filter(situation.primary()::equals)
                                .isPresent())
                        .filter(heard -> heard.lasted(situation.moment()).compareTo(Membership.STRAYED_FOR) >= 0)
                        .isPresent();
    }

    private void change(ClusterPolicy.Synchronous next) {
        boolean lost = next.required() == 0 && rule.mode() != SynchronousRules.Mode.OFF;
        Reason reason = lost ? Reason.SYNCHRONOUS_SET_EMPTY : Reason.SYNCHRONOUS_SET_CHANGED;
        draft.bind(situation.view().policy().with(next));
        draft.phase(situation.view().phase(), new DecisionBuilder.Why(reason, words(next)));
        tell(next, reason);
    }

    private void tell(ClusterPolicy.Synchronous next, Reason reason) {
        EventKind kind =
                reason == Reason.SYNCHRONOUS_SET_EMPTY ? EventKind.SYNCHRONOUS_DEGRADED : EventKind.SYNCHRONOUS_CHANGED;
        draft.tell(EventDraft.of(kind, words(next))
                .because(reason)
                .with("required", Integer.toString(next.required()))
                .with("standbys", names(next)));
    }

    private String words(ClusterPolicy.Synchronous set) {
        return set.required() == 0
                ? "Commits do not wait for any standby"
                : "Commits wait for " + set.required() + " of " + names(set);
    }

    private String names(ClusterPolicy.Synchronous set) {
        return set.standbys().stream().map(situation::name).collect(Collectors.joining(", "));
    }

    /// Returns the policy that applies from the first commit of `chosen`, which leaves the set. In strict mode the
    /// former primary fills its place if necessary. Otherwise only the standbys that promised remain.
    public ClusterPolicy ledBy(NodeId chosen, FreezeAnswers answers) {
        ClusterPolicy policy = situation.view().policy();
        if (inForce.filter(set -> set.required() > 0).isEmpty()
                || situation.view().isPrimary(chosen)) {
            return policy;
        }
        NavigableSet<NodeId> left = new TreeSet<>(inForce.orElseThrow().standbys());
        left.remove(chosen);
        int required = inForce.orElseThrow().required();
        if (rule.mode() == SynchronousRules.Mode.STRICT) {
            if (left.size() < required) {
                left.add(situation.primary());
            }
        } else {
            left.removeIf(node -> !answers.hasPromised(node));
        }
        ClusterPolicy.Synchronous next =
                new ClusterPolicy.Synchronous(Math.min(required, left.size()), List.copyOf(left));
        if (next.required() == 0) {
            tell(next, Reason.SYNCHRONOUS_SET_EMPTY);
        }
        return policy.with(next);
    }
}
