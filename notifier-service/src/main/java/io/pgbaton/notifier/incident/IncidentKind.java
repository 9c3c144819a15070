package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// What can be wrong for some time, and which events begin and end it. Its severity is one for all of its events:
/// receivers know an incident again by it.
@SuppressWarnings("ImmutableEnumChecker") // nobody gets at the sets that are wrapped
public enum IncidentKind {
    PRIMARY_LOST(
            Severity.CRITICAL,
            "the cluster has lost its primary",
            new Signs(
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
            "a server is out of service",
            new Signs(
                    EnumSet.of(EventKind.SERVER_DOWN, EventKind.STANDBY_FAILURE, EventKind.NODE_FENCED),
                    EnumSet.of(EventKind.SERVER_UP, EventKind.STANDBY_RECOVERY, EventKind.NODE_REJOIN))),
    STANDBY_DETACHED(
            Severity.WARNING,
            "a standby does not stream from its upstream",
            new Signs(
                    EnumSet.of(EventKind.CHILD_NODE_DISCONNECT),
                    EnumSet.of(EventKind.CHILD_NODE_RECONNECT, EventKind.CHILD_NODE_NEW_CONNECT))),
    SERVER_DEGRADED(
            Severity.WARNING,
            "a server lives and something is wrong with it",
            new Signs(
                    EnumSet.of(EventKind.SERVER_DEGRADED, EventKind.AGENT_TURNED_AWAY),
                    EnumSet.of(EventKind.SERVER_RESTORED))),
    NO_SYNCHRONOUS_STANDBY(
            Severity.WARNING,
            "commits wait for no standby, or for ever",
            new Signs(EnumSet.of(EventKind.SYNCHRONOUS_DEGRADED), EnumSet.of(EventKind.SYNCHRONOUS_CHANGED))),
    /// Any of the monitor's. Each has the severity of the event that opened it.
    FINDING(
            Severity.WARNING,
            "something is wrong, or will be, and has lasted",
            new Signs(EnumSet.of(EventKind.FINDING_OPENED), EnumSet.of(EventKind.FINDING_RESOLVED)));

    private final String wireName = name().toLowerCase(Locale.ROOT);
    private final Severity severity;
    private final String meaning;
    private final Signs signs;

    /// The events by which it is known to begin and to end.
    private record Signs(Set<EventKind> begins, Set<EventKind> ends) {

        private Signs {
            begins = Collections.unmodifiableSet(begins);
            ends = Collections.unmodifiableSet(ends);
        }
    }

    IncidentKind(Severity severity, String meaning, Signs signs) {
        this.severity = severity;
        this.meaning = meaning;
        this.signs = signs;
    }

    /// Nothing is waited for before it is told: each event of it counts.
    public boolean isUrgent() {
        return this == PRIMARY_LOST;
    }

    public Severity severity() {
        return severity;
    }

    public String meaning() {
        return meaning;
    }

    /// The events that say it is there; the first of them opens an incident.
    public Set<EventKind> begins() {
        return signs.begins();
    }

    /// As receivers see it: lower case with underscores, like events.
    public String wireName() {
        return wireName;
    }

    public static Optional<IncidentKind> named(String wireName) {
        return Arrays.stream(values())
                .filter(kind -> kind.wireName().equals(wireName))
                .findFirst();
    }

    static Optional<IncidentKind> begunBy(EventKind event) {
        return Arrays.stream(values())
                .filter(kind -> kind.signs.begins().contains(event))
                .findFirst();
    }

    static Optional<IncidentKind> endedBy(EventKind event) {
        return Arrays.stream(values())
                .filter(kind -> kind.signs.ends().contains(event))
                .findFirst();
    }
}
