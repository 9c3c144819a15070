package io.pgbaton.notifier.delivery;

import java.util.Set;

/// Identifies a receiver by its type and its email address or configured name. It appears in logs and metrics, so
/// it never contains a secret URL.
public record Target(String kind, String name) {

    /// Webhooks that accept many events per request.
    private static final String BATCH = "batch";

    /// Services that keep an alert open until it is resolved. Resolving an alert does not page anyone.
    private static final Set<String> KEEPING_ALERTS = Set.of("pagerduty", "opsgenie");

    /// Receiver types that may display a problem until they are notified that it is resolved.
    public static final Set<String> SHOWING_STATE = Set.of("pagerduty", "opsgenie", "alertmanager", "post");

    private static final Set<String> READ_BY_PEOPLE = Set.of("mail", "slack", "teams", "post");

    public static Target mail(String address) {
        return new Target("mail", address);
    }

    public static Target webhook(String name) {
        return new Target("webhook", name);
    }

    public static Target batch(String name) {
        return new Target(BATCH, name);
    }

    /// Whether deliveries that are due together are sent as one message, so that concurrency needs no limit.
    public boolean gathers() {
        return isForPeople() || kind.equals(BATCH);
    }

    /// Whether the receiver notifies people. Such receivers get deduplicated, grouped messages; automated receivers
    /// get every event immediately.
    public boolean isForPeople() {
        return READ_BY_PEOPLE.contains(kind) || keepsAlerts();
    }

    public boolean keepsAlerts() {
        return KEEPING_ALERTS.contains(kind);
    }

    /// Whether a receiver that was notified of an incident also gets its resolution, regardless of its event
    /// filter.
    public boolean followsIncidents() {
        return isForPeople() || isReminded();
    }

    /// Whether open incidents are re-sent periodically. These resends are not recorded in the delivery log.
    public boolean isReminded() {
        return kind.equals("alertmanager");
    }

    @Override
    public String toString() {
        return kind + ":" + name;
    }
}
