package io.pgbaton.failover.decide.election;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SwitchoverEvents;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Emits the event for a completed promotion: a failover, a switchover, a registration or a reaffirmed primary.
public record PromotionEvents(Situation situation, Phase.Promoting promoting, DecisionBuilder draft) {

    private static final String LSN_GAP = "lsn_gap_bytes";

    public void emit(@Nullable Timeline timeline) {
        Phase.Switchover switchover = promoting.switchover();
        if (isRegistration()) {
            draft.emit(promotionEvent(EventKind.PRIMARY_REGISTER, name() + " is registered as the primary", timeline)
                    .forRequest(switchover == null ? null : switchover.request()));
        } else if (promoting.cause() == Reason.PRIMARY_CAME_BACK) {
            emitAborted(switchover);
        } else if (switchover != null && isRestart(switchover)) {
            emitAndExplain(EventDraft.of(EventKind.NODE_SERVICE, name() + ": primary restarted" + total())
                    .about(situation.primary())
                    .with("action", ServiceAction.RESTART.word())
                    .forRequest(switchover.request()));
            if (situation.isMarked(Milestone.of(Milestone.Kind.OUTAGE_REPORTED))) {
                // The event of a restart resolves no incident.
                draft.emit(EventDraft.of(EventKind.FAILOVER_ABORTED, name() + " has restarted and stays primary")
                        .about(situation.primary())
                        .because(Reason.PRIMARY_CAME_BACK));
            }
        } else if (switchover != null) {
            emitAndExplain(switchover(switchover, timeline));
        } else {
            String details = name() + " is primary " + (isSamePrimary() ? "again " : "") + "under term "
                    + situation.view().term() + ", after " + (isSamePrimary() ? "it" : former()) + " was lost"
                    + total();
            emitAndExplain(promotionEvent(EventKind.FAILOVER_PROMOTE, details, timeline));
        }
        PhaseTimes.reset(draft);
    }

    /// Stores the interruption of writes in a running drill. Call it before the view changes.
    public void recordGap() {
        OperationTask task = situation.managed().task();
        OperationTask.Work work = task == null ? null : task.work();
        if (task != null && work != null && task.operation().action() instanceof OperationAction.Drill) {
            new PhaseTimes(situation)
                    .total()
                    .ifPresent(gap -> draft.setPolicy(situation
                            .view()
                            .policy()
                            .with(situation
                                    .managed()
                                    .with(
                                            task.with(work.withGap(gap.toMillis())),
                                            situation.managed().control()))));
        }
    }

    /// A registration whose first promotion failed is completed by an election, which has no earlier primary.
    private boolean isRegistration() {
        return promoting.cause() == Reason.PRIMARY_REGISTERED
                || (promoting.switchover() != null
                        && situation.view().reign().held().isEmpty());
    }

    private boolean isRestart(Phase.Switchover switchover) {
        return promoting.cause() == Reason.SWITCHOVER_REQUESTED
                && isSamePrimary()
                && !isNotRequestedNode(switchover)
                && switchover.to() != null;
    }

    private void emitAndExplain(EventDraft promotionEvent) {
        draft.emit(promotionEvent);
        explain(promotionEvent.outcome().details());
    }

    private void emitAborted(Phase.@Nullable Switchover switchover) {
        emitAndExplain(EventDraft.of(
                        EventKind.FAILOVER_ABORTED,
                        name() + " is alive and stays primary under term "
                                + situation.view().term())
                .about(situation.primary())
                .because(Reason.PRIMARY_CAME_BACK));
        SwitchoverEvents.fail(draft, switchover, Reason.PRIMARY_CAME_BACK);
    }

    private EventDraft switchover(Phase.Switchover switchover, @Nullable Timeline timeline) {
        String details = isSamePrimary()
                ? name() + " is primary again" + total() + mismatchSuffix(switchover, ": no standby could take over")
                : "Primary changed from " + former() + " to " + name() + total() + mismatchSuffix(switchover, "");
        EventDraft event =
                promotionEvent(EventKind.STANDBY_SWITCHOVER, details, timeline).forRequest(switchover.request());
        return isSamePrimary() || isNotRequestedNode(switchover) ? event.failed() : event;
    }

    private boolean isNotRequestedNode(Phase.Switchover switchover) {
        return switchover.to() != null && !switchover.to().equals(situation.primary());
    }

    private String mismatchSuffix(Phase.Switchover switchover, String fallback) {
        NodeId to = switchover.to();
        return to == null || !isNotRequestedNode(switchover)
                ? fallback
                : ", not " + (isSamePrimary() ? "" : "to ") + situation.name(to) + " as requested";
    }

    private EventDraft promotionEvent(EventKind kind, String details, @Nullable Timeline timeline) {
        EventDraft promotionEvent = EventDraft.of(kind, details)
                .about(situation.primary())
                .because(promoting.cause())
                .with(durations())
                .with(facts());
        EventDraft event = lastPrimary()
                .map(former -> promotionEvent.with("former_primary", former.toString()))
                .orElse(promotionEvent);
        return timeline == null ? event : event.with("timeline", timeline.toString());
    }

    /// The remembered facts describe the last choice, which may belong to an earlier term. Its loss figure predates
    /// the WAL tail rescue.
    private Map<String, String> facts() {
        Map<String, String> facts =
                new HashMap<>(choice().isPresent() ? situation.state().memory().facts() : Map.of());
        facts.remove(LSN_GAP);
        loss().ifPresent(bytes -> facts.put(LSN_GAP, Long.toString(bytes)));
        return facts;
    }

    private Optional<Long> loss() {
        return WalLoss.ofPromotion(situation, choice());
    }

    private Optional<Explanation> choice() {
        return Optional.ofNullable(situation.state().memory().explained())
                .filter(known ->
                        known.decided().change().term().equals(situation.view().term()));
    }

    private String name() {
        return situation.primaryName();
    }

    private String former() {
        return lastPrimary().map(situation::name).orElse("an unknown node");
    }

    /// Whether the previous primary was promoted again, after every chosen standby failed.
    private boolean isSamePrimary() {
        return lastPrimary().filter(situation.primary()::equals).isPresent();
    }

    /// Skips candidates that were chosen in between and never took over.
    private Optional<NodeId> lastPrimary() {
        return Optional.ofNullable(situation.view().reign().before())
                .map(ClusterView.Held::node)
                .or(() -> Optional.ofNullable(promoting.former()));
    }

    private String total() {
        return new PhaseTimes(situation)
                .total()
                .map(total -> " (" + total.toMillis() + " ms)")
                .orElse("");
    }

    private Map<String, String> durations() {
        Map<String, String> durations = new HashMap<>();
        new PhaseTimes(situation)
                .promoted()
                .forEach((phase, millis) -> durations.put(phase + "_ms", Long.toString(millis)));
        return durations;
    }

    private void explain(String summary) {
        Explanation choice = choice().orElseGet(this::reconstructExplanation);
        Explanation.Decided decided = choice.decided();
        Explanation.Change chosen = decided.change();
        Explanation.Change change =
                new Explanation.Change(chosen.term(), chosen.former(), chosen.chosen(), loss().orElse(null));
        draft.emit(EventDraft.explained(new Explanation(
                choice.at(),
                new Explanation.Decided(decided.kind(), decided.cause(), decided.reason(), change, summary),
                choice.evidence(),
                choice.candidates(),
                new PhaseTimes(situation).promoted(),
                choice.answers(),
                choice.waitedFor())));
    }

    /// Builds a minimal explanation when another service process made the choice, whose evidence is not available
    /// here.
    private Explanation reconstructExplanation() {
        NodeId former = WalLoss.lastPrimary(situation);
        boolean same = situation.primary().equals(former) || promoting.cause() == Reason.PRIMARY_CAME_BACK;
        Explanation.Kind changed =
                promoting.switchover() == null ? Explanation.Kind.FAILOVER : Explanation.Kind.SWITCHOVER;
        Explanation.Decided decided = new Explanation.Decided(
                same ? Explanation.Kind.REAFFIRMED : changed,
                promoting.cause(),
                Reason.PROMOTED,
                new Explanation.Change(situation.view().term(), former, situation.primary(), null),
                "");
        return new Explanation(
                situation.now().instant(),
                decided,
                new MemberReports(situation, situation.view().term()).all(),
                List.of(),
                Map.of());
    }
}
