package io.pgbaton.notifier.route;

import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.InhibitionRules;
import io.pgbaton.notifier.incident.Notice;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Decides whether to send, postpone or drop a notification when it is due. Since it was queued, the incident may
/// have been resolved, reopened, silenced or inhibited.
public record SuppressionPolicy(IncidentFacts facts, Instant now) {

    /// How often a postponed notification is re-evaluated.
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

    private static final Duration REOPEN_WINDOW = Duration.ofMinutes(5);

    public NotificationVerdict of(Notice notice) {
        Optional<Incident> incident = facts.incident();
        Optional<Silence> silence = silence(notice);
        if (notice.transition().isAcknowledgedOrResolved() && incident.isPresent()) {
            return ofAcknowledgementOrResolution(notice, incident.get(), silence);
        }
        if (silence.isPresent()) {
            return silenced(notice, silence.get());
        }
        if (notice.transition() == IncidentTransition.ESCALATES
                && !isUrgent(notice)
                && incident.filter(this::mayReopen).isPresent()) {
            return later(now.plus(RECHECK_INTERVAL), "the incident is resolved but may reopen");
        }
        return suppressionReason(notice)
                .<NotificationVerdict>map(NotificationVerdict.Suppress::new)
                .or(() -> incident.flatMap(one -> InhibitionRules.findInhibitor(one, facts.others(), now))
                        .map(cause -> later(now.plus(RECHECK_INTERVAL), "inhibited by " + cause.key())))
                .orElse(new NotificationVerdict.Send());
    }

    /// Decides whether an event is listed in a digest. Silenced events are omitted, except for the resolution or
    /// acknowledgment of an incident that predates the silence.
    public NotificationVerdict ofDigestLine(Notice notice) {
        return silence(notice)
                .filter(silence -> !notice.transition().isAcknowledgedOrResolved() || !beganBefore(silence))
                .map(silence -> silenced(notice, silence))
                .orElse(new NotificationVerdict.Send());
    }

    private boolean beganBefore(Silence silence) {
        return facts.incident()
                .filter(incident -> incident.timeline().since().isBefore(silence.from()))
                .isPresent();
    }

    private Optional<Silence> silence(Notice notice) {
        return facts.silences().stream()
                .filter(each -> each.covers(notice, now))
                .findFirst();
    }

    private NotificationVerdict silenced(Notice notice, Silence silence) {
        boolean resolved = notice.transition() == IncidentTransition.PASSES
                || facts.incident().filter(Incident::isResolved).isPresent();
        return resolved
                ? new NotificationVerdict.Suppress(silence.describe())
                : later(silence.until(), silence.describe());
    }

    /// An incident that reopens keeps its ID and gets no second escalation, so the first one must be kept.
    private boolean mayReopen(Incident incident) {
        Instant resolved = incident.timeline().resolvedAt();
        return incident.isResolved() && resolved != null && now.isBefore(resolved.plus(REOPEN_WINDOW));
    }

    /// Returns the reason why the notification is obsolete, if it is.
    private Optional<String> suppressionReason(Notice notice) {
        Optional<Incident.Status> status = facts.incident().map(Incident::status);
        if (notice.transition() == IncidentTransition.ESCALATES) {
            return status.equals(Optional.of(Incident.Status.OPEN))
                    ? Optional.empty()
                    : Optional.of("the incident is acknowledged or resolved");
        }
        if (resolvedBeforeSending(notice)) {
            return Optional.of("the incident was resolved before the notification was due");
        }
        boolean notified = facts.notificationState() == IncidentFacts.NotificationState.NOTIFIED;
        return notified && notice.transition() == IncidentTransition.UPDATES && !isUrgent(notice)
                ? Optional.of("the receiver was already notified")
                : Optional.empty();
    }

    private NotificationVerdict ofAcknowledgementOrResolution(
            Notice notice, Incident incident, Optional<Silence> silence) {
        boolean last = incident.isResolved()
                && incident.latest().id().equals(notice.event().id());
        if (notice.transition() == IncidentTransition.RESOLVES && !last) {
            return new NotificationVerdict.Suppress("the incident reopened");
        }
        return switch (facts.notificationState()) {
            case NOTIFIED -> new NotificationVerdict.Send();
            case SPARED -> new NotificationVerdict.Suppress("the incident was not escalated");
            // A new primary is reported even if the loss was not.
            case MISSED ->
                silence.<NotificationVerdict>map(one -> new NotificationVerdict.Suppress(one.describe()))
                        .orElse(
                                isUrgent(notice)
                                        ? new NotificationVerdict.Send()
                                        : new NotificationVerdict.Suppress(
                                                "the receiver was not notified of the incident"));
            case NOT_SUBSCRIBED ->
                silence.<NotificationVerdict>map(one -> new NotificationVerdict.Suppress(one.describe()))
                        .orElse(new NotificationVerdict.Send());
        };
    }

    /// Urgent incidents, such as a failover, are notified even if they are already resolved.
    private boolean resolvedBeforeSending(Notice notice) {
        return notice.transition() != IncidentTransition.PASSES
                && !isUrgent(notice)
                && facts.incident().filter(Incident::isResolved).isPresent();
    }

    private static boolean isUrgent(Notice notice) {
        return notice.kind().filter(IncidentKind::isUrgent).isPresent();
    }

    private NotificationVerdict later(Instant until, String reason) {
        Instant recheckAt = now.plus(RECHECK_INTERVAL);
        return new NotificationVerdict.Postpone(until.isBefore(recheckAt) ? until : recheckAt, reason);
    }
}
