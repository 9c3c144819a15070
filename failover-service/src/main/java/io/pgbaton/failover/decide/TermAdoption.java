package io.pgbaton.failover.decide;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.failover.decide.election.ElectionCommands;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SwitchoverEvents;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Adopts a term on which the agents agreed while this service was unavailable (rule T3). Those agents ignore every
/// decision of an earlier term.
record TermAdoption(Situation situation, DecisionBuilder draft) {

    /// How long an offer may follow the first heartbeat of its term.
    private static final Duration OFFER_TIMEOUT = Duration.ofSeconds(10);

    /// Returns whether all other decisions must wait.
    boolean decide() {
        ClusterView view = situation.view();
        if (view.primary().isEmpty()) {
            return false;
        }
        Optional<ClusterView> offered =
                situation.evidence().storedViews().newest().filter(this::isAdoptable);
        // The standbys may already know the timeline of the promotion, which the view must record too (rule R4).
        offered.filter(copy -> copy.phase() instanceof Phase.Steady
                        || draft.hasWaited(Milestone.Kind.OFFER_RECEIVED, OFFER_TIMEOUT))
                .ifPresent(this::adopt);
        if (offered.isPresent() || !isOfferExpected()) {
            return offered.isPresent();
        }
        draft.proveSilence(situation.lease());
        return !draft.hasWaited(Milestone.Kind.OFFER_RECEIVED, OFFER_TIMEOUT) || isPrimaryInDoubt();
    }

    /// A lease can outlast the timeout. The primary's last heartbeat may then be from before an emergency promotion,
    /// and reaffirming that primary would fence its successor.
    private boolean isPrimaryInDoubt() {
        return !situation.lease().hasEnded()
                && situation
                        .of(situation.primary())
                        .lastHeartbeat()
                        .filter(last -> situation.moment().since(last.at()).compareTo(OFFER_TIMEOUT.dividedBy(2)) < 0)
                        .isEmpty();
    }

    private boolean isOfferExpected() {
        return situation.view().members().stream()
                .flatMap(member -> situation.of(member.node()).heartbeat().stream())
                .anyMatch(heartbeat ->
                        heartbeat.standing().term().isAbove(situation.view().term()));
    }

    /// An emergency promotion replaces the view's primary only if that node has agreed or is gone.
    private boolean isAdoptable(ClusterView offered) {
        NodeEvidence primary = situation.of(situation.primary());
        boolean agreed = !primary.is(NodeCondition.WRITABLE)
                && primary.hasPromisedAbove(new Term(offered.term().value() - 1));
        return offered.isPrimary(situation.primary())
                || (forcedBy(offered).isPresent()
                        && offered.primary().filter(situation::isServer).isPresent()
                        && (agreed || situation.lease().hasEnded()));
    }

    private static Optional<String> forcedBy(ClusterView offered) {
        return Optional.ofNullable(offered.policy().provisional()).map(ClusterPolicy.Provisional::forcedBy);
    }

    private void adopt(ClusterView offered) {
        ClusterView view = situation.view();
        NodeId primary = offered.primary().orElseThrow();
        Optional<String> forcedBy = forcedBy(offered);
        Reason reason = forcedBy.isPresent() ? Reason.EMERGENCY_PROMOTION : Reason.RESUMED_BY_PEERS;
        String details = "Adopted term " + offered.term() + ", in which "
                + forcedBy.map(by -> by + " promoted " + view.nameOf(primary) + " in an emergency")
                        .orElse(view.nameOf(primary) + " resumed as the primary");
        ClusterPolicy.Lease terms = view.policy().leaseTerms();
        ClusterPolicy policy = view.policy()
                .withDetached(null)
                .with(new ClusterPolicy.Lease(
                        terms.graceMillis(),
                        terms.witnesses(),
                        terms.standalone() || offered.policy().leaseTerms().standalone(),
                        terms.acknowledged()));
        // After an emergency promotion, no commit that the former primary acknowledged needs a proof (rule T2).
        draft.setPolicy(
                forcedBy.isPresent()
                        ? policy.with(offered.policy().synchronous())
                                .with(offered.policy().leaseTerms())
                                .withImpersonated(List.of())
                        : policy);
        List<ClusterView.Member> members = view.members().stream()
                .map(member -> forcedBy.isPresent()
                        ? new ClusterView.Member(member.node(), member.profile(), staysElectable(member, offered), null)
                        : member)
                .toList();
        draft.change(
                offered.reign(),
                new Phase.Promoting(situation.primary(), reason, null),
                members,
                new DecisionBuilder.Justification(reason, details));
        draft.emit(EventDraft.of(EventKind.TERM_ADOPTED, details).about(primary).because(reason));
        SwitchoverEvents.fail(draft, openRequest(), reason);
        ElectionCommands.sendPromote(situation, draft, offered.term(), new ElectionCommands.Target(primary, null));
    }

    /// An emergency promotion that has not completed may have failed, and a standby must then take its place (rule E3).
    private boolean staysElectable(ClusterView.Member member, ClusterView offered) {
        return offered.isPrimary(member.node())
                || (offered.phase() instanceof Phase.Promoting
                        && member.electable()
                        && !situation.view().isPrimary(member.node()));
    }

    private Phase.@Nullable Switchover openRequest() {
        return switch (situation.view().phase()) {
            case Phase.Stopping stopping -> stopping.switchover();
            case Phase.Freezing freezing -> freezing.switchover();
            case Phase.Promoting promoting -> promoting.switchover();
            case Phase.Steady _, Phase.Halted _, Phase.Unregistered _ -> null;
        };
    }
}
