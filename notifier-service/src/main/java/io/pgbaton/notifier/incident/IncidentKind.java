package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// The types of incident and the events that open and resolve them. All events of an incident share one severity,
/// because receivers use it to identify the alert.
@SuppressWarnings("ImmutableEnumChecker") // The wrapped sets are never exposed.
public enum IncidentKind {
    PRIMARY_LOST(
            Severity.CRITICAL,
            "the cluster has lost its primary",
            new Triggers(
                    EnumSet.of(
                            EventKind.FAILOVER_STARTED,
                            EventKind.FAILOVER_REFUSED,
                            EventKind.FAILOVER_HALTED,
                            EventKind.PROMOTE_ERROR,
                            EventKind.PRIMARY_AGENT_UNREACHABLE),
                    EnumSet.of(
                            EventKind.FAILOVER_PROMOTE,
                            EventKind.FAILOVER_ABORTED,
                            EventKind.STANDBY_SWITCHOVER,
                            EventKind.PRIMARY_REGISTER))),
    NODE_DOWN(
            Severity.ERROR,
            "a server is down or fenced",
            new Triggers(
                    EnumSet.of(EventKind.SERVER_DOWN, EventKind.STANDBY_FAILURE, EventKind.NODE_FENCED),
                    EnumSet.of(EventKind.SERVER_UP, EventKind.STANDBY_RECOVERY, EventKind.NODE_REJOIN))),
    STANDBY_DETACHED(
            Severity.WARNING,
            "a standby is not streaming from its upstream",
            new Triggers(
                    EnumSet.of(EventKind.CHILD_NODE_DISCONNECT),
                    EnumSet.of(EventKind.CHILD_NODE_RECONNECT, EventKind.CHILD_NODE_NEW_CONNECT))),
    SERVER_DEGRADED(
            Severity.WARNING,
            "a server is running but degraded",
            new Triggers(
                    EnumSet.of(EventKind.SERVER_DEGRADED, EventKind.AGENT_TURNED_AWAY),
                    EnumSet.of(EventKind.SERVER_RESTORED))),
    NO_SYNCHRONOUS_STANDBY(
            Severity.WARNING,
            "no synchronous standby is available, so commits are asynchronous or blocked",
            new Triggers(EnumSet.of(EventKind.SYNCHRONOUS_DEGRADED), EnumSet.of(EventKind.SYNCHRONOUS_CHANGED))),
    KAFKA_UNREACHABLE(
            Severity.CRITICAL,
            "Kafka is unreachable, and automatic failover is unavailable",
            new Triggers(EnumSet.of(EventKind.KAFKA_UNREACHABLE), EnumSet.of(EventKind.KAFKA_RESTORED))),
    /// Any finding of the monitor. It has the severity of the event that opened it.
    FINDING(
            Severity.WARNING,
            "the monitor reported a persistent or impending problem",
            new Triggers(EnumSet.of(EventKind.FINDING_OPENED), EnumSet.of(EventKind.FINDING_RESOLVED)));

    private final String wireName = name().toLowerCase(Locale.ROOT);
    private final Severity severity;
    private final String description;
    private final Triggers triggers;

    /// The events that open and resolve an incident.
    private record Triggers(Set<EventKind> openingEvents, Set<EventKind> resolvingEvents) {

        private Triggers {
            openingEvents = Collections.unmodifiableSet(openingEvents);
            resolvingEvents = Collections.unmodifiableSet(resolvingEvents);
        }
    }

    IncidentKind(Severity severity, String description, Triggers triggers) {
        this.severity = severity;
        this.description = description;
        this.triggers = triggers;
    }

    /// Whether every event is notified immediately, without a grace or settle period.
    public boolean isUrgent() {
        return this == PRIMARY_LOST;
    }

    public Severity severity() {
        return severity;
    }

    public String description() {
        return description;
    }

    /// Returns the events that indicate this problem. The first one to occur opens an incident.
    public Set<EventKind> openingEvents() {
        return triggers.openingEvents();
    }

    /// Returns the name that receivers see, in lower case with underscores.
    public String wireName() {
        return wireName;
    }

    public static Optional<IncidentKind> named(String wireName) {
        return Arrays.stream(values())
                .filter(kind -> kind.wireName().equals(wireName))
                .findFirst();
    }

    static Optional<IncidentKind> openedBy(EventKind event) {
        return Arrays.stream(values())
                .filter(kind -> kind.triggers.openingEvents().contains(event))
                .findFirst();
    }

    static Optional<IncidentKind> resolvedBy(EventKind event) {
        return Arrays.stream(values())
                .filter(kind -> kind.triggers.resolvingEvents().contains(event))
                .findFirst();
    }
}
