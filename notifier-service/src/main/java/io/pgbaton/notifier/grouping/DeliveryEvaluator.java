package io.pgbaton.notifier.grouping;

import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.InitialIncidentState;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incidentlog.IncidentTracker;
import io.pgbaton.notifier.incidentlog.SilenceTracker;
import io.pgbaton.notifier.route.Escalation;
import io.pgbaton.notifier.route.IncidentFacts;
import io.pgbaton.notifier.route.NotificationVerdict;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.route.SuppressionPolicy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/// Decides whether a due delivery is sent, postponed or suppressed, given its incident, the silences and the routing.
record DeliveryEvaluator(IncidentTracker incidents, SilenceTracker silences, Supplier<Routing> routing, Clock clock) {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

    /// Whether the delivery becomes a line in a digest instead of a separate message.
    boolean belongsInDigest(Delivery delivery) {
        return delivery.target().isHumanFacing() && routing.get().isForDigest(delivery) && !isDigest(delivery);
    }

    /// A delivery with its incident's initial state, and the decision whether to send it.
    record Evaluated(Delivery delivery, NotificationVerdict verdict) {}

    Evaluated evaluate(Delivery due) {
        IncidentTracker.IncidentContext context = incidents.contextOf(due, clock.instant());
        Delivery delivery = withInitialState(due, context);
        return new Evaluated(delivery, evaluate(delivery, context));
    }

    /// The delivery log stores only the event, so take the initial state from the incident.
    private Delivery withInitialState(Delivery due, IncidentTracker.IncidentContext context) {
        Notice notice = due.notice();
        if (isDigest(due)
                || (notice.initialState() != null && context.incident().isEmpty())) {
            return due;
        }
        InitialIncidentState initialState = context.incident()
                .map(incident -> incident.timeline().initialState())
                .orElseGet(() -> InitialIncidentState.of(
                        due.event(), routing.get().labels().of(due.event())));
        return new Delivery(due.id(), notice.withInitialState(initialState), due.subscription(), due.target());
    }

    private NotificationVerdict evaluate(Delivery delivery, IncidentTracker.IncidentContext context) {
        Instant now = clock.instant();
        if (!context.notified()
                && context.incident()
                        .filter(incident -> incidents.isStale(incident, now))
                        .isPresent()) {
            return new NotificationVerdict.Postpone(now.plus(RECHECK_INTERVAL), "inhibited by " + IncidentKey.KAFKA);
        }
        // A periodic resend may have fired the alert, and resolving an alert that is not firing is harmless.
        boolean reminded = delivery.target().needsPeriodicResend()
                && delivery.notice().transition() == IncidentTransition.RESOLVES;
        IncidentFacts.NotificationState notificationState = context.notified() || reminded
                ? IncidentFacts.NotificationState.NOTIFIED
                : routing.get().stateIfNotNotified(delivery);
        IncidentFacts facts =
                new IncidentFacts(context.incident(), context.others(), notificationState, silences.active());
        if (belongsInDigest(delivery)) {
            return new SuppressionPolicy(facts, now).ofDigestLine(delivery.notice());
        }
        Instant activeFrom = routing.get().nextActiveTime(delivery, now);
        boolean pages = !(delivery.target().isPagingService()
                && delivery.notice().transition().isAcknowledgedOrResolved());
        if (!pages && context.superseded()) {
            // A paging service identifies an alert by the incident's key, so this would close the later alert.
            return new NotificationVerdict.Postpone(now.plus(RECHECK_INTERVAL), "a later incident is unresolved");
        }
        if (activeFrom.isAfter(now) && delivery.target().isHumanFacing() && pages) {
            return new NotificationVerdict.Postpone(
                    activeFrom, "outside the active hours of " + delivery.subscription());
        }
        if (isDigest(delivery)) {
            // Its lines were evaluated when they occurred, so later silences do not apply.
            return new NotificationVerdict.Send();
        }
        NotificationVerdict verdict = new SuppressionPolicy(facts, now).of(delivery.notice());
        return verdict instanceof NotificationVerdict.Send
                        && delivery.notice().transition() == IncidentTransition.ESCALATES
                ? incidents
                        .firstNotifiedAt(delivery)
                        .or(() -> routing.get().matchesDirectly(delivery) ? Optional.empty() : Optional.of(Instant.MAX))
                        .map(notifiedAt ->
                                Escalation.due(notifiedAt, routing.get().delay(delivery), now))
                        .orElse(verdict)
                : verdict;
    }

    /// Whether this is a periodic digest. Grouping it would discard its lines.
    static boolean isDigest(Delivery delivery) {
        return delivery.event().subject().kind().equals(SummaryMessages.PERIOD);
    }
}
