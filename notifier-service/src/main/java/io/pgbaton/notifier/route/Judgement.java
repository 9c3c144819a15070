package io.pgbaton.notifier.route;

import io.pgbaton.notifier.incident.Causes;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Whether people are told of something at the moment that it is due. Much may have happened since it was sent on its
/// way: it is over, it came back, somebody silenced it, or it turned out to be a consequence of something else.
public record Judgement(IncidentFacts situation, Instant now) {

    /// How often what holds something back is looked at again.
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
            return later(now.plus(AGAIN), "it is over, and may come back");
        }
        return noNews(notice)
                .<Verdict>map(Verdict.Never::new)
                .or(() -> incident.flatMap(one -> Causes.of(one, situation.others(), now))
                        .map(cause -> later(now.plus(AGAIN), "a consequence of " + cause.key())))
                .orElse(new Verdict.Tell());
    }

    /// Whether it gets a line in a digest: all does that nobody silenced, and the end of what began before that.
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

    /// What comes back soon is the same incident, and has no other escalation.
    private boolean mayComeBack(Incident incident) {
        Instant over = incident.course().over();
        return incident.isOver() && over != null && now.isBefore(over.plus(TOGETHER));
    }

    /// Why nobody has to hear of it any more.
    private Optional<String> noNews(Notice notice) {
        Optional<Incident.Status> status = situation.incident().map(Incident::status);
        if (notice.turn() == Turn.ESCALATES) {
            return status.equals(Optional.of(Incident.Status.OPEN))
                    ? Optional.empty()
                    : Optional.of("somebody has taken it on, or it is over");
        }
        if (isPast(notice)) {
            return Optional.of("it was over before anybody was told");
        }
        boolean heard = situation.hearing() == IncidentFacts.Hearing.HEARD;
        return heard && notice.turn() == Turn.UPDATES && !isUrgent(notice)
                ? Optional.of("told already")
                : Optional.empty();
    }

    private Verdict calm(Notice notice, Incident incident, Optional<Silence> silence) {
        boolean last = incident.isOver()
                && incident.latest().id().equals(notice.event().id());
        if (notice.turn() == Turn.RESOLVES && !last) {
            return new Verdict.Never("it came back");
        }
        return switch (situation.hearing()) {
            case HEARD -> new Verdict.Tell();
            case SPARED -> new Verdict.Never("it was not escalated");
            // that there is a new primary is told in any case
            case MISSED ->
                silence.<Verdict>map(one -> new Verdict.Never(one.inWords()))
                        .orElse(
                                isUrgent(notice)
                                        ? new Verdict.Tell()
                                        : new Verdict.Never("nobody was told that it began"));
            case NOT_ASKED ->
                silence.<Verdict>map(one -> new Verdict.Never(one.inWords())).orElse(new Verdict.Tell());
        };
    }

    /// A failover is told also when it is over.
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
