package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.List;
import java.util.stream.Collectors;

/// Keeps the lease terms in the view up to date while the primary is healthy (rules L8, L9, M1).
public record LeaseTermsUpdate(Situation situation) {

    /// A newly registered primary is the only member, so it must not depend on Kafka from its first write on.
    public static ClusterPolicy.Lease atRegistration(FailoverRules rules) {
        return new ClusterPolicy.Lease(
                rules.leaseGrace().toMillis(), List.of(), rules.leaseGrace().isPositive(), 0);
    }

    /// A primary without an electable standby has no voters. The view that leaves it alone must therefore also let
    /// it run standalone, because Kafka may fail before the next view.
    static ClusterPolicy standaloneIfAlone(
            ClusterPolicy policy, ClusterView.Reign reign, List<ClusterView.Member> members) {
        ClusterPolicy.Lease terms = policy.leaseTerms();
        return terms.graceMillis() > 0 && isAlone(reign, members)
                ? policy.with(
                        new ClusterPolicy.Lease(terms.graceMillis(), terms.witnesses(), true, terms.acknowledged()))
                : policy;
    }

    private static boolean isAlone(ClusterView.Reign reign, List<ClusterView.Member> members) {
        return members.stream()
                .noneMatch(member -> member.electable() && !member.node().equals(reign.primary()));
    }

    public void apply(DecisionBuilder draft) {
        ClusterView view = situation.view();
        ClusterPolicy.Lease current = view.policy().leaseTerms();
        ClusterPolicy.Lease next = new ClusterPolicy.Lease(
                situation.rules().leaseGrace().toMillis(), witnesses(), standalone(current), acknowledged(current));
        ClusterPolicy policy = view.policy()
                .with(next)
                .with(situation.defaults().published())
                .with(situation.managed().with(overrides(draft)));
        if (!policy.equals(view.policy())) {
            draft.setPolicy(policy);
            draft.phase(view.phase(), new DecisionBuilder.Justification(Reason.LEASE_TERMS_CHANGED, describe(next)));
        }
    }

    /// Forgets the former lease once the primary has used the new one for longer than the former lasts (rule L11).
    private PolicyOverrides overrides(DecisionBuilder draft) {
        PolicyOverrides current = situation.managed().overrides();
        return current.formerLeaseMillis() != null
                        && isAdopted()
                        && draft.hasWaited(
                                Milestone.Kind.LEASE_CHANGE_ADOPTED,
                                situation.rules().silenceTimeout())
                ? new PolicyOverrides(current.values(), null)
                : current;
    }

    /// Stays set until the primary has adopted a view in which it cannot run standalone.
    private boolean standalone(ClusterPolicy.Lease current) {
        boolean alone = isAlone(situation.view().reign(), situation.view().members());
        boolean usable = alone && current.graceMillis() > 0;
        return (alone && situation.rules().leaseGrace().isPositive())
                || (current.standalone() && (usable || !isAdopted()));
    }

    /// Heartbeats do not survive a restart of this service. Without this record, a restarted service would have to
    /// assume that a lost primary still used any membership since its promotion.
    private long acknowledged(ClusterPolicy.Lease current) {
        boolean changed = situation.state().leaseHistory().versions().stream()
                .anyMatch(version -> version.version() > current.acknowledged());
        return changed && isAdopted() ? situation.view().version() : current.acknowledged();
    }

    private boolean isAdopted() {
        NodeEvidence primary = situation.of(situation.primary());
        return !primary.isDuplicate(situation.moment())
                && primary.heartbeat()
                        .filter(heartbeat ->
                                heartbeat.standing().view() == situation.view().version())
                        .isPresent();
    }

    private List<NodeId> witnesses() {
        return situation.view().members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.WITNESS)
                .map(ClusterView.Member::node)
                .filter(this::votes)
                .toList();
    }

    /// A witness starts to vote when it has adopted the term; an agent that cannot vote never adopts one. It stops
    /// when it is silent while the primary is not (rule M2).
    private boolean votes(NodeId witness) {
        if (situation.view().policy().leaseTerms().witnesses().contains(witness)) {
            return situation
                    .of(situation.primary())
                    .lastHeartbeat()
                    .filter(heard -> situation
                                    .evidence()
                                    .silence(witness, heard.at())
                                    .compareTo(situation.rules().standbySilenceTimeout())
                            >= 0)
                    .isEmpty();
        }
        return situation.isReporting(witness)
                && situation
                        .of(witness)
                        .heartbeat()
                        .filter(heartbeat -> heartbeat
                                .standing()
                                .term()
                                .isAtLeast(situation.view().term()))
                        .isPresent();
    }

    private String describe(ClusterPolicy.Lease terms) {
        if (terms.standalone()) {
            return situation.primaryName() + " may run standalone until it has acknowledged an electable standby";
        }
        return "lease voters: "
                + situation.view().members().stream()
                        .filter(member ->
                                member.electable() || terms.witnesses().contains(member.node()))
                        .map(member -> member.profile().name())
                        .collect(Collectors.joining(", "));
    }
}
