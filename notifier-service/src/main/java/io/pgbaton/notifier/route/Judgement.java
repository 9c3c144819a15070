package io.pgbaton.notifier.route;

import io.pgbaton.notifier.incident.Causes;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Decides whether to send, postpone or drop a notification when it is due. Since it was queued, the incident may
/// have been resolved, reopened, silenced or inhibited.
public record Judgement(IncidentFacts situation, Instant now) {

    /// How often a postponed notification is re-evaluated.
    private static final Duration AGAIN = Duration.ofSeconds(30);

    private static final Duration TOGETHER = Duration.ofMinutes(5);

    public Verdict of(Notice notice) {
        Optional<Incident> incident = situation.incident();
        Optional<Silence> silence = silence(notice);
        if (notice.turn().calms() && incident.isPresent()) {
            return calm(notice, incident.get(), silence);
        }
        if (silence.isPresent()) {
            return silenced(notice, silence.get());
        }
        if (notice.turn() == Turn.ESCALATES
                && !isUrgent(notice)
                && incident.filter(this::mayComeBack).isPresent()) {
            return later(now.plus(AGAIN), "the incident is resolved but may reopen");
        }
        return noNews(notice)
                .<Verdict>map(Verdict.Never::new)
                .or(() -> incident.flatMap(one -> Causes.of(one, situation.others(), now))
                        .map(cause -> later(now.plus(AGAIN), "inhibited by " + cause.key())))
                .orElse(new Verdict.Tell());
    }

    /// Decides whether an event is listed in a digest. Silenced events are omitted, except for the resolution or
    /// acknowledgment of an incident that predates the silence.
    public Verdict ofLine(Notice notice) {
        return silence(notice)
                .filter(silence -> !notice.turn().calms() || !beganBefore(silence))
                .map(silence -> silenced(notice, silence))
                .orElse(new Verdict.Tell());
    }

    private boolean beganBefore(Silence silence) {
        return situation
                .incident()
                .filter(incident -> incident.course().since().isBefore(silence.from()))
                .isPresent();
    }

    private Optional<Silence> silence(Notice notice) {
        return situation.silences().stream()
                .filter(each -> each.covers(notice, now))
                .findFirst();
    }

    private Verdict silenced(Notice notice, Silence silence) {
        boolean over = notice.turn() == Turn.PASSES
                || situation.incident().filter(Incident::isOver).isPresent();
        return over ? new Verdict.Never(silence.inWords()) : later(silence.until(), silence.inWords());
    }

    /// An incident that reopens keeps its ID and gets no second escalation, so the first one must be kept.
    private boolean mayComeBack(Incident incident) {
        Instant over = incident.course().over();
        return incident.isOver() && over != null && now.isBefore(over.plus(TOGETHER));
    }

    /// Returns the reason why the notification is obsolete, if it is.
    private Optional<String> noNews(Notice notice) {
        Optional<Incident.Status> status = situation.incident().map(Incident::status);
        if (notice.turn() == Turn.ESCALATES) {
            return status.equals(Optional.of(Incident.Status.OPEN))
                    ? Optional.empty()
                    : Optional.of("the incident is acknowledged or resolved");
        }
        if (isPast(notice)) {
            return Optional.of("the incident was resolved before the notification was due");
        }
        boolean heard = situation.hearing() == IncidentFacts.Hearing.HEARD;
        return heard && notice.turn() == Turn.UPDATES && !isUrgent(notice)
                ? Optional.of("the receiver was already notified")
                : Optional.empty();
    }

    private Verdict calm(Notice notice, Incident incident, Optional<Silence> silence) {
        boolean last = incident.isOver()
                && incident.latest().id().equals(notice.event().id());
        if (notice.turn() == Turn.RESOLVES && !last) {
            return new Verdict.Never("the incident reopened");
        }
        return switch (situation.hearing()) {
            case HEARD -> new Verdict.Tell();
            case SPARED -> new Verdict.Never("the incident was not escalated");
            // A new primary is reported even if the loss was not.
            case MISSED ->
                silence.<Verdict>map(one -> new Verdict.Never(one.inWords()))
                        .orElse(
                                isUrgent(notice)
                                        ? new Verdict.Tell()
                                        : new Verdict.Never("the receiver was not notified of the incident"));
            case NOT_ASKED ->
                silence.<Verdict>map(one -> new Verdict.Never(one.inWords())).orElse(new Verdict.Tell());
        };
    }

    /// Urgent incidents, such as a failover, are notified even if they are already resolved.
    private boolean isPast(Notice notice) {
        return notice.turn() != Turn.PASSES
                && !isUrgent(notice)
                && situation.incident().filter(Incident::isOver).isPresent();
    }

    private static boolean isUrgent(Notice notice) {
        return notice.kind().filter(IncidentKind::isUrgent).isPresent();
    }

    private Verdict later(Instant until, String why) {
        Instant again = now.plus(AGAIN);
        return new Verdict.Later(until.isBefore(again) ? until : again, why);
    }
}
