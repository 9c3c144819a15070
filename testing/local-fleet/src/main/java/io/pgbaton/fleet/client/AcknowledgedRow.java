package io.pgbaton.fleet.client;

/// A row whose commit the server acknowledged. `sentNanos` and `atNanos` are the monotonic times of the request and
/// of the acknowledgment.
public record AcknowledgedRow(long id, long sentNanos, long atNanos, String node) {}
