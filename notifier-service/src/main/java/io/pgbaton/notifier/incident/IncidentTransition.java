package io.pgbaton.notifier.incident;

import java.util.Locale;

/// The effect of an event on its incident.
public enum IncidentTransition {
    OPENS,
    UPDATES,
    RESOLVES,
    /// An operator acknowledged the incident.
    ACKNOWLEDGES,
    /// The incident is still open and unacknowledged after the escalation delay.
    ESCALATES,
    /// A one-off event, which has no incident and needs no resolution.
    PASSES;

    /// Returns the value stored in the delivery log.
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Parses a stored value. Unknown values map to `PASSES`.
    public static IncidentTransition named(String wireName) {
        for (IncidentTransition transition : values()) {
            if (transition.wireName().equals(wireName)) {
                return transition;
            }
        }
        return PASSES;
    }

    /// Whether this is an acknowledgment or a resolution.
    public boolean isAcknowledgedOrResolved() {
        return this == RESOLVES || this == ACKNOWLEDGES;
    }
}
