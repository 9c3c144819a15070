package io.pgbaton.failover.decide;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.Obstacle;
import io.pgbaton.failover.decide.state.Blockage;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import java.time.Duration;

/// Reports the current obstacle of a cluster that has no primary (rule F14). It emits one event for each view, and
/// another whenever the reason or the next step changes.
record ObstacleReport(Situation situation, DecisionBuilder draft) {

    /// A node that is starting changes the obstacle several times within moments.
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

    private static final Milestone REFUSED = Milestone.of(Milestone.Kind.REFUSAL_REPORTED);

    void update() {
        boolean halts = draft.hasChange()
                && draft.view().phase() instanceof Phase.Halted
                && !(situation.view().phase() instanceof Phase.Halted);
        if (halts || !draft.hasChange()) {
            draft.blockage().ifPresent(blockage -> update(blockage, halts));
        }
    }

    private void update(Blockage blockage, boolean halts) {
        Obstacle obstacle = new Remedies(situation).of(blockage.reason(), blockage.evidence());
        if (obstacle.automatic() && situation.isMarked(Milestone.of(Milestone.Kind.CANDIDATES_EXHAUSTED))) {
            // The wait only leads to another attempt, so the obstacle in the last `promote_error` still applies.
            return;
        }
        String value = draft.view().version() + " " + obstacle.reason() + " " + obstacle.automatic() + " "
                + obstacle.command();
        Milestone reported = new Milestone(Milestone.Kind.OBSTACLE_REPORTED, null, value);
        Milestone seen = new Milestone(Milestone.Kind.OBSTACLE_SEEN, null, value);
        boolean first = halts || !situation.isMarked(REFUSED);
        clearAllBut(seen);
        if (!situation.isMarked(seen)) {
            draft.mark(seen);
        }
        if (first
                || (!situation.isMarked(reported) && situation.isMarked(seen) && situation.isDue(seen, SETTLE_TIME))) {
            if (first) {
                draft.mark(REFUSED);
                draft.mark(Milestone.of(Milestone.Kind.OUTAGE_REPORTED));
            }
            clearAllBut(reported);
            draft.mark(reported);
            emit(obstacle, blockage, halts);
        }
    }

    private void clearAllBut(Milestone kept) {
        situation.state().memory().marks().keySet().stream()
                .filter(mark -> mark.kind() == kept.kind() && !mark.equals(kept))
                .forEach(draft::clear);
    }

    private void emit(Obstacle obstacle, Blockage blockage, boolean halts) {
        String occurrence = obstacle.reason().name() + situation.now().instant();
        EventDraft event = halts
                ? EventDraft.of(EventKind.FAILOVER_HALTED, "Failover halted: " + obstacle.describe())
                        .with("candidates", obstacle.evidence())
                : EventDraft.of(EventKind.FAILOVER_REFUSED, "No failover: " + obstacle.describe())
                        .withOccurrence(occurrence);
        draft.emit((situation.view().phase() instanceof Phase.Steady ? event.about(situation.primary()) : event)
                .failed()
                .because(obstacle.reason())
                .with(obstacle.facts())
                .with("view", Long.toString(draft.view().version())));
        blockage.explanation().get().ifPresent(explanation -> draft.explainNow(explanation, halts ? "" : occurrence));
    }
}
