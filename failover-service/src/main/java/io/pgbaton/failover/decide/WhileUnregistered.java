package io.pgbaton.failover.decide;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.request.RequestDispatcher;
import io.pgbaton.failover.decide.state.Blockage;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.StoredViews;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The decision log has no view of this cluster. Either the cluster is new and waits for its registration, or the log
/// was lost and the view is restored from a stored copy (rule O6).
///
/// A copy is restored only when no newer view can have promoted another node: the primary still holds its lease, or
/// every server is accounted for. Otherwise an operator must confirm that the unreachable nodes are stopped.
public final class WhileUnregistered {

    /// Lets every running agent send its offer before a copy is chosen without the primary's proof.
    private static final Duration COLLECT_OFFERS = Duration.ofSeconds(6);

    private static final Duration REPORT_AFTER = Duration.ofSeconds(30);
    private static final Milestone FIRST_OFFER = Milestone.of(Milestone.Kind.OFFER_RECEIVED);

    private final Situation situation;
    private final DecisionBuilder draft;
    private final StoredViews stored;

    public WhileUnregistered(Situation situation, DecisionBuilder draft) {
        this.situation = situation;
        this.draft = draft;
        this.stored = situation.evidence().storedViews();
    }

    public void decide() {
        Optional<ClusterView> newest = stored.newest();
        if (newest.isEmpty()) {
            RequestDispatcher.process(situation, draft);
            if (situation.view().wasRemoved() && !draft.hasChange()) {
                new WhileSteady(situation, draft).rewriteViewPeriodically();
            }
            return;
        }
        Optional<ClusterView> proven = ofLeaseHolder().or(() -> newest.filter(this::isSafe));
        if (proven.isPresent()) {
            restore(proven.get());
            return;
        }
        if (!situation.isMarked(FIRST_OFFER)) {
            draft.mark(FIRST_OFFER);
        } else if (situation.isDue(FIRST_OFFER, REPORT_AFTER)) {
            draft.block(blockage(newest.get()));
        }
        RequestDispatcher.process(situation, draft);
    }

    private Optional<ClusterView> ofLeaseHolder() {
        return stored.offers().values().stream()
                .filter(StoredViews.Offer::byLeaseHolder)
                .map(StoredViews.Offer::view)
                .filter(view -> !isSuperseded(view))
                .findFirst();
    }

    private boolean isSafe(ClusterView view) {
        if (!situation.isMarked(FIRST_OFFER) || !situation.isDue(FIRST_OFFER, COLLECT_OFFERS)) {
            return false;
        }
        NodeId primary = view.primary().orElseThrow();
        boolean running = view.equals(stored.recalled())
                && hasNoNewerView(view, primary)
                && situation.of(primary).is(NodeCondition.WRITABLE);
        return RequestDispatcher.isStopConfirmed(situation)
                || (!isSuperseded(view) && (running || missing(view).isEmpty()));
    }

    /// A node acts under a newer term, so a newer view exists.
    private boolean isSuperseded(ClusterView view) {
        return situation.evidence().nodes().stream()
                .flatMap(node -> node.heartbeat().stream())
                .filter(heartbeat ->
                        view.admits(heartbeat.node(), heartbeat.beat().boot()))
                .anyMatch(heartbeat -> heartbeat.standing().term().isAbove(view.term()));
    }

    /// The servers that may act under a newer view than `view`. A heartbeat is enough for a standby, whose term
    /// would show a promotion. The primary may have adopted a view that it has not named yet (rule M1).
    private List<NodeId> missing(ClusterView view) {
        return view.members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .map(ClusterView.Member::node)
                .filter(node -> !stored.hasOffer(view, node))
                .filter(node ->
                        !hasNoNewerView(view, node) || (view.isPrimary(node) && !view.equals(stored.recalled())))
                .toList();
    }

    /// An agent of an earlier release, or an agent that has stored no view yet, sends heartbeats but no offer.
    private boolean hasNoNewerView(ClusterView view, NodeId node) {
        return situation.isReporting(node)
                && situation
                        .of(node)
                        .heartbeat()
                        .filter(heartbeat -> view.admits(node, heartbeat.beat().boot()))
                        .filter(heartbeat -> heartbeat.standing().view() <= view.version())
                        .isPresent();
    }

    private void restore(ClusterView view) {
        String details = "The decision log had no view of this cluster. Restored version " + view.version()
                + " with term " + view.term() + " and primary "
                + view.nameOf(view.primary().orElseThrow()) + ".";
        draft.write(
                view.with(view.policy().withProvisional(null)),
                new DecisionBuilder.Justification(Reason.VIEW_RESTORED, details));
        draft.emit(EventDraft.of(EventKind.VIEW_RESTORED, details)
                .withOccurrence(situation.now().instant().toString())
                .because(Reason.VIEW_RESTORED));
    }

    private Blockage blockage(ClusterView view) {
        String missing = missing(view).stream().map(view::nameOf).collect(Collectors.joining(", "));
        return Blockage.unexplained(
                Reason.VIEW_UNCONFIRMED,
                "no view from the agent of " + (missing.isEmpty() ? "the last primary" : missing));
    }
}
