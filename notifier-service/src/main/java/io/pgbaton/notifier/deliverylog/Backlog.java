package io.pgbaton.notifier.deliverylog;

/// The number of pending deliveries in the delivery log and the age of the oldest.
public record Backlog(long pending, double oldestSeconds) {

    public static final Backlog NONE = new Backlog(0, 0);
}
