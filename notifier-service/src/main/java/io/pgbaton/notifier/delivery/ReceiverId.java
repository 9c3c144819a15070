package io.pgbaton.notifier.delivery;

import java.util.Set;

/// Identifies a receiver by its type and its email address or configured name. It appears in logs and metrics, so
/// it never contains a secret URL.
public record ReceiverId(String kind, String name) {

    /// Webhooks that accept many events per request.
    private static final String BATCH = "batch";

    /// Services that keep an alert open until it is resolved. Resolving an alert does not page anyone.
    private static final Set<String> PAGING_KINDS = Set.of("pagerduty", "opsgenie");

    /// Receiver types that may display a problem until they are notified that it is resolved.
    public static final Set<String> STATEFUL_KINDS = Set.of("pagerduty", "opsgenie", "alertmanager", "post");

    private static final Set<String> MESSAGE_KINDS = Set.of("mail", "slack", "teams", "post");

    public static ReceiverId mail(String address) {
        return new ReceiverId("mail", address);
    }

    public static ReceiverId webhook(String name) {
        return new ReceiverId("webhook", name);
    }

    public static ReceiverId batch(String name) {
        return new ReceiverId(BATCH, name);
    }

    /// Whether deliveries that are due together are sent as one message, so that concurrency needs no limit.
    public boolean supportsBatching() {
        return isHumanFacing() || kind.equals(BATCH);
    }

    /// Whether the receiver notifies people. Such receivers get deduplicated, grouped messages; automated receivers
    /// get every event immediately.
    public boolean isHumanFacing() {
        return MESSAGE_KINDS.contains(kind) || isPagingService();
    }

    public boolean isPagingService() {
        return PAGING_KINDS.contains(kind);
    }

    /// Whether a receiver that was notified of an incident also gets its resolution, regardless of its event
    /// filter.
    public boolean followsIncidents() {
        return isHumanFacing() || needsPeriodicResend();
    }

    /// Whether open incidents are re-sent periodically. These resends are not recorded in the delivery log.
    public boolean needsPeriodicResend() {
        return kind.equals("alertmanager");
    }

    @Override
    public String toString() {
        return kind + ":" + name;
    }
}
