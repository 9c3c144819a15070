package io.pgbaton.notifier.delivery;

import java.util.Set;

/// Who is told: a mailbox, by its address, or another receiver, by the name it has in the subscriptions file. Never an
/// address with a secret in it, since this stands in the log. `kind` is the channel, as metrics and the log call it.
public record Target(String kind, String name) {

    /// Programs that take many events in one request.
    private static final String BATCH = "batch";

    /// These keep an alert until it is resolved; telling them that it is over wakes nobody.
    private static final Set<String> KEEPING_ALERTS = Set.of("pagerduty", "opsgenie");

    /// The kinds that may show something as wrong until they are told that it is over.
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

    /// What is due to it at the same time is sent in one: any number may be under way at once.
    public boolean gathers() {
        return isForPeople() || kind.equals(BATCH);
    }

    /// People want to hear what matters, once; programs want everything, at once.
    public boolean isForPeople() {
        return READ_BY_PEOPLE.contains(kind) || keepsAlerts();
    }

    public boolean keepsAlerts() {
        return KEEPING_ALERTS.contains(kind);
    }

    /// Whoever was told that something is wrong also hears when it is over, whatever kinds of events he asked for.
    public boolean followsIncidents() {
        return isForPeople() || isReminded();
    }

    /// It is told again and again of what is open, and of that the log knows nothing.
    public boolean isReminded() {
        return kind.equals("alertmanager");
    }

    @Override
    public String toString() {
        return kind + ":" + name;
    }
}
