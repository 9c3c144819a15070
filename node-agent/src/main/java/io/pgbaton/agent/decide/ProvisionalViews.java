package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.policy.PolicySetting;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Builds the views on which agents agree without the failover service (rules T1, T2). They keep the version of the
/// view that they are derived from.
public final class ProvisionalViews {

    /// Keeps an emergency term above those of elections that only the unreachable nodes know.
    private static final long EMERGENCY_TERM_GAP = 10;

    private ProvisionalViews() {}

    /// Returns the view in which the fenced primary `self` resumes, unless it knows of a later term or has lost its
    /// view.
    public static Optional<ClusterView> resumed(ClusterView known, NodeId self, NodeState state) {
        boolean possible = known.isPrimary(self)
                && known.policy().defaults() != null
                && !state.keptStopped()
                && state.term().equals(known.term())
                && state.promised().equals(known.term())
                && known.version() >= state.view();
        ClusterPolicy.Provisional origin =
                Objects.requireNonNullElse(known.policy().provisional(), new ClusterPolicy.Provisional(null));
        return Optional.of(known)
                .filter(_ -> possible)
                .map(view -> promoting(
                        view.with(view.policy().withProvisional(origin)),
                        self,
                        view.term().next(),
                        Reason.RESUMED_BY_PEERS,
                        view.members()));
    }

    /// Returns the view in which an administrator promotes `self`. It runs standalone, and synchronous commits wait
    /// only for the `available` standbys. `promised` is the highest term that any reachable node knows.
    public static ClusterView forced(ClusterView known, NodeId self, Term promised, String by, List<NodeId> available) {
        ClusterPolicy before = known.policy();
        boolean zoneAware = before.overrides()
                .get(PolicySetting.SYNCHRONOUS_ZONE_AWARE)
                .filter("on"::equals)
                .isPresent();
        List<NodeId> standbys = available.stream()
                .filter(node -> known.tagsOf(node).mayBeSynchronous())
                .filter(node -> !zoneAware
                        || !known.locationOf(node)
                                .orElse("")
                                .equalsIgnoreCase(known.locationOf(self).orElse("")))
                .toList();
        ClusterPolicy policy = before.withProvisional(new ClusterPolicy.Provisional(by))
                .with(new ClusterPolicy.Lease(Math.max(1, before.leaseTerms().graceMillis()), List.of(), true, 0))
                .with(before.commitsWaitFor()
                        .map(set -> set.required() == 0
                                ? set
                                : new ClusterPolicy.Synchronous(Math.min(set.required(), standbys.size()), standbys))
                        .orElse(null));
        List<ClusterView.Member> members = known.members().stream()
                .map(member -> new ClusterView.Member(
                        member.node(),
                        member.profile(),
                        member.node().equals(self),
                        member.node().equals(self) || !known.servers().contains(member) ? null : self))
                .toList();
        return promoting(
                known.with(policy),
                self,
                new Term(Term.highest(promised, known.term()).value() + EMERGENCY_TERM_GAP),
                Reason.EMERGENCY_PROMOTION,
                members);
    }

    private static ClusterView promoting(
            ClusterView known, NodeId self, Term term, Reason cause, List<ClusterView.Member> members) {
        ClusterView.Reign old = known.reign();
        return new ClusterView(
                known.cluster(),
                known.version(),
                new ClusterView.Reign(
                        term,
                        self,
                        old.systemId(),
                        null,
                        old.opened(),
                        old.held().orElse(null)),
                new Phase.Promoting(old.primary(), cause, null),
                members,
                known.policy());
    }

    /// Returns the steady view once `own`, the heartbeat of the view's primary, shows that the promotion is complete.
    public static ClusterView completed(ClusterView view, Heartbeat own) {
        return view.phase() instanceof Phase.Promoting
                        && own.servesAs(Role.PRIMARY)
                        && own.server().wal() != null
                        && own.standing().term().equals(view.term())
                ? new ClusterView(
                        view.cluster(),
                        view.version(),
                        view.reign().confirmedBy(own),
                        new Phase.Steady(),
                        view.members(),
                        view.policy())
                : view;
    }
}
