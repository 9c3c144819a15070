package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.decision.StandingOrders;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.result.DecisionBuilder;
import io.pgbaton.failover.decide.result.EventDraft;
import io.pgbaton.failover.decide.state.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Handles a switchover that is scheduled for later. It is stored in the view, so it survives restarts. A cluster
/// has at most one.
public final class PlannedSwitchover {

    /// After this delay the maintenance window has probably ended, and operators would not expect a switchover.
    private static final Duration TOO_LATE = Duration.ofMinutes(5);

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
        situation.orders().plannedSwitchover().ifPresent(before -> end(draft, before, "it was replaced by another planned switchover"));
        String words = request.asked().by() + " planned a switchover for " + at;
        keep(
                situation,
                draft,
                situation
                        .orders()
                        .with(new StandingOrders.Planned(
                                request.id(), request.asked().by(), at, wish)),
                words);
        draft.tell(EventDraft.of(EventKind.SWITCHOVER_PLANNED, words)
                .because(Reason.SWITCHOVER_PLANNED)
                .answering(request.id()));
    }

    static void cancel(Situation situation, DecisionBuilder draft, Request request) {
        situation.orders().plannedSwitchover().ifPresent(planned -> {
            String words = request.asked().by() + " canceled the switchover planned for " + planned.at();
            forget(situation, draft, words);
            end(draft, planned, words);
            draft.tell(EventDraft.of(EventKind.SWITCHOVER_PLANNED, words)
                    .because(Reason.SWITCHOVER_PLANNED)
                    .answering(request.id()));
        });
    }

    /// Starts the switchover when it is due. Temporary obstacles are retried for up to [#TOO_LATE].
    public static void beginInTime(Situation situation, DecisionBuilder draft) {
        Optional<StandingOrders.Planned> due = situation
                .orders()
                .plannedSwitchover()
                .filter(planned -> !situation.now().instant().isBefore(planned.at()));
        if (due.isEmpty()) {
            return;
        }
        StandingOrders.Planned planned = due.get();
        boolean late = Duration.between(planned.at(), situation.now().instant()).compareTo(TOO_LATE) > 0;
        Request.Switchover now =
                new Request.Switchover(planned.wish().to(), planned.wish().force(), null);
        switch (new SwitchoverCheck(situation, now).check()) {
            case Feasibility.Possible(List<String> _) -> {
                if (late) {
                    giveUp(situation, draft, planned, "it could not start within " + TOO_LATE.toMinutes() + " minutes");
                } else {
                    begin(situation, draft, planned);
                }
            }
            case Feasibility.NotYet(Reason _, String why) -> {
                if (late) {
                    giveUp(situation, draft, planned, why);
                }
            }
            case Feasibility.Refused(Reason _, String why) -> giveUp(situation, draft, planned, why);
        }
    }

    private static void begin(Situation situation, DecisionBuilder draft, StandingOrders.Planned planned) {
        StandingOrders.Planned none = null;
        draft.bind(situation.view().policy().with(situation.orders().with(none)));
        SwitchoverStart.begin(
                situation,
                draft,
                new Phase.Switchover(planned.request(), planned.wish().to()));
        draft.tell(EventDraft.of(
                        EventKind.REQUEST_STEP,
                        "Starting the switchover that " + planned.by() + " planned for " + planned.at())
                .answering(planned.request()));
    }

    private static void giveUp(Situation situation, DecisionBuilder draft, StandingOrders.Planned planned, String why) {
        forget(situation, draft, "The switchover planned for " + planned.at() + " was abandoned: " + why);
        end(draft, planned, why);
    }

    private static void forget(Situation situation, DecisionBuilder draft, String words) {
        StandingOrders.Planned none = null;
        keep(situation, draft, situation.orders().with(none), words);
    }

    private static void keep(Situation situation, DecisionBuilder draft, StandingOrders orders, String words) {
        draft.bind(situation.view().policy().with(orders));
        draft.phase(situation.view().phase(), new DecisionBuilder.Why(Reason.SWITCHOVER_PLANNED, words));
    }

    private static void end(DecisionBuilder draft, StandingOrders.Planned planned, String why) {
        draft.tell(EventDraft.of(
                        EventKind.REQUEST_FAILED,
                        "The switchover planned for " + planned.at() + " will not run: " + why)
                .failed()
                .because(Reason.SWITCHOVER_PLANNED)
                .answering(planned.request()));
    }
}
