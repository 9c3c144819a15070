package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The incident state machine. `grace` is how long a problem must last before people are notified. `settle` is how
/// long it must stay cleared; a recurrence within that time reopens the same incident. Neither applies to urgent
/// incidents.
public record IncidentRules(Duration grace, Duration settle) {

    /// How long a host that was shut down cleanly may take to reboot before people are notified.
    static final Duration REBOOT_TIME = Duration.ofMinutes(10);

    /// A standby disconnects at once when its host is lost. The loss, which inhibits that incident, is reported only
    /// after two leases, or later if the failover service is busy.
    private static final int DETACHED_GRACE_FACTOR = 3;

    /// The classified event and the updated incident, which is empty if no incident changed.
    public record Step(Notice notice, Optional<Incident> incident) {}

    /// Applies an event, classified without context, to `known`. That is the latest incident with the same key, or
    /// the incident to which an event that is read again was applied.
    public Step apply(Notice incoming, Optional<Incident> known, EventPosition position, Instant now) {
        Incident incident = known.orElse(null);
        Notice notice = incident == null || (incident.isResolved() && isSettled(incident, now))
                ? incoming
                : incoming.withLabels(incident.latest().labels());
        if (notice.transition() == IncidentTransition.PASSES
                || notice.key().what().isEmpty()) {
            return new Step(notice.withTransition(IncidentTransition.PASSES, ""), Optional.empty());
        }
        if (incident != null && isAlreadyApplied(position, incident)) {
            return new Step(linkTo(notice, transitionOnReread(notice, incident), incident), Optional.empty());
        }
        return switch (notice.transition()) {
            case OPENS, UPDATES, ESCALATES, PASSES -> open(notice, incident, position, now);
            case RESOLVES -> resolve(notice, incident, position, now);
            case ACKNOWLEDGES -> acknowledge(notice, incident, position);
        };
    }

    /// Compares partitions too, because a cluster's events can move when partitions are added.
    public static boolean isAlreadyApplied(EventPosition position, Incident incident) {
        EventPosition known = incident.timeline().lastPosition();
        return position.partition() == known.partition() && position.offset() <= known.offset();
    }

    /// Classifies a re-read event in the same way as the first time.
    private static IncidentTransition transitionOnReread(Notice notice, Incident incident) {
        if (notice.transition() != IncidentTransition.OPENS) {
            return notice.transition();
        }
        return notice.event().id().equals(incident.timeline().initialState().event())
                ? IncidentTransition.OPENS
                : IncidentTransition.UPDATES;
    }

    private Step open(Notice notice, @Nullable Incident known, EventPosition position, Instant now) {
        if (known == null || (known.isResolved() && isSettled(known, now))) {
            String id = StableId.of("inc_", notice.key().text(), notice.event().id());
            Incident.Timeline timeline = new Incident.Timeline(
                    now, null, 1, InitialIncidentState.of(notice.event(), notice.labels()), position);
            return step(
                    notice,
                    IncidentTransition.OPENS,
                    new Incident(id, notice.key(), Incident.Status.OPEN, timeline, notice.event()));
        }
        Incident.Timeline before = known.timeline();
        Incident.Timeline timeline = new Incident.Timeline(
                before.since(),
                null,
                before.occurrences() + (known.isResolved() ? 1 : 0),
                before.initialState(),
                position);
        Incident.Status status = known.isResolved() ? Incident.Status.OPEN : known.status();
        return step(
                notice,
                IncidentTransition.UPDATES,
                new Incident(known.id(), known.key(), status, timeline, notice.event()));
    }

    private static Step resolve(Notice notice, @Nullable Incident known, EventPosition position, Instant now) {
        if (known == null || known.isResolved()) {
            return new Step(notice.withTransition(IncidentTransition.PASSES, ""), Optional.empty());
        }
        Incident.Timeline before = known.timeline();
        Incident.Timeline timeline =
                new Incident.Timeline(before.since(), now, before.occurrences(), before.initialState(), position);
        return step(
                notice,
                IncidentTransition.RESOLVES,
                new Incident(known.id(), known.key(), Incident.Status.RESOLVED, timeline, notice.event()));
    }

    /// Ignores repeated acknowledgments.
    private static Step acknowledge(Notice notice, @Nullable Incident known, EventPosition position) {
        if (known == null || known.status() != Incident.Status.OPEN) {
            return new Step(notice.withTransition(IncidentTransition.PASSES, ""), Optional.empty());
        }
        Incident.Timeline before = known.timeline();
        Incident.Timeline timeline = new Incident.Timeline(
                before.since(), before.resolvedAt(), before.occurrences(), before.initialState(), position);
        // Keep the previous event, which describes the problem.
        return step(
                notice,
                IncidentTransition.ACKNOWLEDGES,
                new Incident(known.id(), known.key(), Incident.Status.ACKNOWLEDGED, timeline, known.latest()));
    }

    private static Step step(Notice notice, IncidentTransition transition, Incident next) {
        return new Step(linkTo(notice, transition, next), Optional.of(next));
    }

    private static Notice linkTo(Notice notice, IncidentTransition transition, Incident incident) {
        return notice.withTransition(transition, incident.id())
                .withInitialState(incident.timeline().initialState());
    }

    private boolean isSettled(Incident incident, Instant now) {
        Instant resolvedAt = incident.timeline().resolvedAt();
        return resolvedAt == null
                || !now.isBefore(resolvedAt.plus(settlePeriod(incident.key().what())));
    }

    private Duration settlePeriod(String what) {
        return isUrgent(what) ? Duration.ZERO : settle;
    }

    /// Returns how long to delay notifying people, in case the change is transient.
    public Duration delay(Notice notice) {
        return switch (notice.transition()) {
            case OPENS, UPDATES -> isUrgent(notice.key().what()) ? Duration.ZERO : graceOf(notice);
            case RESOLVES ->
                notice.incident().isEmpty()
                        ? Duration.ZERO
                        : settlePeriod(notice.key().what());
            case ACKNOWLEDGES, ESCALATES, PASSES -> Duration.ZERO;
        };
    }

    private Duration graceOf(Notice notice) {
        if (notice.kind().equals(Optional.of(IncidentKind.STANDBY_DETACHED))) {
            return grace.multipliedBy(DETACHED_GRACE_FACTOR);
        }
        return isCleanShutdown(notice.event()) ? grace.plus(REBOOT_TIME) : grace;
    }

    static boolean isCleanShutdown(ClusterEvent event) {
        return Reason.NODE_STOPPING.name().equals(event.outcome().data().get("reason"));
    }

    private static boolean isUrgent(String what) {
        return IncidentKind.named(what).filter(IncidentKind::isUrgent).isPresent();
    }
}
