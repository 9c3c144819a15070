package io.pgbaton.notifier.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The incident state machine. `grace` is how long a problem must last before people are notified. `settle` is how
/// long it must stay cleared; a recurrence within that time reopens the same incident. Neither applies to urgent
/// incidents.
public record IncidentRules(Duration grace, Duration settle) {

    /// The classified event and the updated incident, which is empty if no incident changed.
    public record Step(Notice notice, Optional<Incident> incident) {}

    /// Applies an event, classified without context, to `known`, the latest incident with the same key.
    public Step apply(Notice said, Optional<Incident> known, EventPosition position, Instant now) {
        Incident incident = known.orElse(null);
        Notice notice = incident == null || (incident.isOver() && isSettled(incident, now))
                ? said
                : said.labelled(incident.latest().labels());
        if (notice.turn() == Turn.PASSES || notice.key().what().isEmpty()) {
            return new Step(notice.as(Turn.PASSES, ""), Optional.empty());
        }
        if (incident != null && isKnown(position, incident)) {
            return new Step(about(notice, again(notice, incident), incident), Optional.empty());
        }
        return switch (notice.turn()) {
            case OPENS, UPDATES, ESCALATES, PASSES -> begin(notice, incident, position, now);
            case RESOLVES -> end(notice, incident, position, now);
            case ACKNOWLEDGES -> acknowledge(notice, incident, position);
        };
    }

    /// Compares partitions too, because a cluster's events can move when partitions are added.
    static boolean isKnown(EventPosition position, Incident incident) {
        EventPosition known = incident.course().known();
        return position.partition() == known.partition() && position.offset() <= known.offset();
    }

    /// Classifies a re-read event in the same way as the first time.
    private static Turn again(Notice notice, Incident incident) {
        if (notice.turn() != Turn.OPENS) {
            return notice.turn();
        }
        return notice.event().id().equals(incident.course().outset().event()) ? Turn.OPENS : Turn.UPDATES;
    }

    private Step begin(Notice notice, @Nullable Incident known, EventPosition position, Instant now) {
        if (known == null || (known.isOver() && isSettled(known, now))) {
            String id = StableId.of("inc_", notice.key().text(), notice.event().id());
            Incident.Course course =
                    new Incident.Course(now, null, 1, Outset.of(notice.event(), notice.labels()), position);
            return step(
                    notice, Turn.OPENS, new Incident(id, notice.key(), Incident.Status.OPEN, course, notice.event()));
        }
        Incident.Course before = known.course();
        Incident.Course course = new Incident.Course(
                before.since(), null, before.times() + (known.isOver() ? 1 : 0), before.outset(), position);
        Incident.Status status = known.isOver() ? Incident.Status.OPEN : known.status();
        return step(notice, Turn.UPDATES, new Incident(known.id(), known.key(), status, course, notice.event()));
    }

    private static Step end(Notice notice, @Nullable Incident known, EventPosition position, Instant now) {
        if (known == null || known.isOver()) {
            return new Step(notice.as(Turn.PASSES, ""), Optional.empty());
        }
        Incident.Course before = known.course();
        Incident.Course course = new Incident.Course(before.since(), now, before.times(), before.outset(), position);
        return step(
                notice,
                Turn.RESOLVES,
                new Incident(known.id(), known.key(), Incident.Status.RESOLVED, course, notice.event()));
    }

    /// Ignores repeated acknowledgments.
    private static Step acknowledge(Notice notice, @Nullable Incident known, EventPosition position) {
        if (known == null || known.status() != Incident.Status.OPEN) {
            return new Step(notice.as(Turn.PASSES, ""), Optional.empty());
        }
        Incident.Course before = known.course();
        Incident.Course course =
                new Incident.Course(before.since(), before.over(), before.times(), before.outset(), position);
        // Keep the previous event, which describes the problem.
        return step(
                notice,
                Turn.ACKNOWLEDGES,
                new Incident(known.id(), known.key(), Incident.Status.ACKNOWLEDGED, course, known.latest()));
    }

    private static Step step(Notice notice, Turn turn, Incident next) {
        return new Step(about(notice, turn, next), Optional.of(next));
    }

    private static Notice about(Notice notice, Turn turn, Incident incident) {
        return notice.as(turn, incident.id()).from(incident.course().outset());
    }

    private boolean isSettled(Incident incident, Instant now) {
        Instant over = incident.course().over();
        return over == null || !now.isBefore(over.plus(settled(incident.key().what())));
    }

    private Duration settled(String what) {
        return isUrgent(what) ? Duration.ZERO : settle;
    }

    /// Returns how long to delay notifying people, in case the change is transient.
    public Duration delay(Notice notice) {
        return switch (notice.turn()) {
            case OPENS, UPDATES -> isUrgent(notice.key().what()) ? Duration.ZERO : grace;
            case RESOLVES ->
                notice.incident().isEmpty()
                        ? Duration.ZERO
                        : settled(notice.key().what());
            case ACKNOWLEDGES, ESCALATES, PASSES -> Duration.ZERO;
        };
    }

    private static boolean isUrgent(String what) {
        return IncidentKind.named(what).filter(IncidentKind::isUrgent).isPresent();
    }
}
