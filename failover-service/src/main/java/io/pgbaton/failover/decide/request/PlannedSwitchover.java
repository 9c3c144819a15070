package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.decision.StandingOrders;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Handles a switchover that is scheduled for later. It is stored in the view, so it survives restarts. A cluster
/// has at most one.
public final class PlannedSwitchover {

    /// After this delay the maintenance window has probably ended, and operators would not expect a switchover.
    private static final Duration MAX_START_DELAY = Duration.ofMinutes(5);

    private PlannedSwitchover() {}

    static Feasibility checkCancel(Situation situation) {
        return situation
                .orders()
                .plannedSwitchover()
                .map(planned -> Feasibility.possible("cancel the switchover planned for " + planned.at()))
                .orElse(Feasibility.refused("no switchover is planned"));
    }

    static void plan(Situation situation, DecisionBuilder draft, Request request, Request.Switchover wish) {
        Instant at = wish.at() == null ? situation.now().instant() : wish.at();
        situation
                .orders()
                .plannedSwitchover()
                .ifPresent(before -> emitFailure(draft, before, "it was replaced by another planned switchover"));
        String details = request.asked().by() + " planned a switchover for " + at;
        store(
                situation,
                draft,
                situation
                        .orders()
                        .with(new StandingOrders.Planned(
                                request.id(), request.asked().by(), at, wish)),
                details);
        draft.emit(EventDraft.of(EventKind.SWITCHOVER_PLANNED, details)
                .because(Reason.SWITCHOVER_PLANNED)
                .forRequest(request.id()));
    }

    static void cancel(Situation situation, DecisionBuilder draft, Request request) {
        situation.orders().plannedSwitchover().ifPresent(planned -> {
            String details = request.asked().by() + " canceled the switchover planned for " + planned.at();
            remove(situation, draft, details);
            emitFailure(draft, planned, details);
            draft.emit(EventDraft.of(EventKind.SWITCHOVER_PLANNED, details)
                    .because(Reason.SWITCHOVER_PLANNED)
                    .forRequest(request.id()));
        });
    }

    /// Starts the switchover when it is due. Temporary obstacles are retried for up to [#MAX_START_DELAY].
    public static void startIfDue(Situation situation, DecisionBuilder draft) {
        Optional<StandingOrders.Planned> due = situation
                .orders()
                .plannedSwitchover()
                .filter(planned -> !situation.now().instant().isBefore(planned.at()));
        if (due.isEmpty() || FreshFacts.arePending(situation, draft)) {
            return;
        }
        StandingOrders.Planned planned = due.get();
        boolean late = Duration.between(planned.at(), situation.now().instant()).compareTo(MAX_START_DELAY) > 0;
        Request.Switchover now =
                new Request.Switchover(planned.wish().to(), planned.wish().force(), null);
        switch (new SwitchoverCheck(situation, now).check()) {
            case Feasibility.Possible(List<String> _) -> {
                if (late) {
                    abandon(
                            situation,
                            draft,
                            planned,
                            "it could not start within " + MAX_START_DELAY.toMinutes() + " minutes");
                } else {
                    begin(situation, draft, planned);
                }
            }
            case Feasibility.NotYet(Reason _, String why) -> {
                if (late) {
                    abandon(situation, draft, planned, why);
                }
            }
            case Feasibility.Refused(Reason _, String why) -> abandon(situation, draft, planned, why);
        }
    }

    private static void begin(Situation situation, DecisionBuilder draft, StandingOrders.Planned planned) {
        StandingOrders.Planned none = null;
        draft.setPolicy(situation.view().policy().with(situation.orders().with(none)));
        SwitchoverStart.begin(
                situation,
                draft,
                new Phase.Switchover(planned.request(), new SwitchoverCheck(situation, planned.wish()).target()));
        draft.emit(EventDraft.of(
                        EventKind.REQUEST_STEP,
                        "Starting the switchover that " + planned.by() + " planned for " + planned.at())
                .forRequest(planned.request()));
    }

    private static void abandon(
            Situation situation, DecisionBuilder draft, StandingOrders.Planned planned, String why) {
        remove(situation, draft, "The switchover planned for " + planned.at() + " was abandoned: " + why);
        emitFailure(draft, planned, why);
    }

    private static void remove(Situation situation, DecisionBuilder draft, String details) {
        StandingOrders.Planned none = null;
        store(situation, draft, situation.orders().with(none), details);
    }

    private static void store(Situation situation, DecisionBuilder draft, StandingOrders orders, String details) {
        draft.setPolicy(situation.view().policy().with(orders));
        draft.phase(situation.view().phase(), new DecisionBuilder.Justification(Reason.SWITCHOVER_PLANNED, details));
    }

    static void emitFailure(DecisionBuilder draft, StandingOrders.Planned planned, String why) {
        draft.emit(EventDraft.of(
                        EventKind.REQUEST_FAILED,
                        "The switchover planned for " + planned.at() + " will not run: " + why)
                .failed()
                .because(Reason.SWITCHOVER_PLANNED)
                .forRequest(planned.request()));
    }
}
