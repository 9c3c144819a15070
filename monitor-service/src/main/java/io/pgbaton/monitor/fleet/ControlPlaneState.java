package io.pgbaton.monitor.fleet;

import java.time.Instant;

/// What the monitor knows about Kafka and the failover service.
///
/// @param readUntil the time up to which all heartbeats have been applied
/// @param withoutFailoverService whether Kafka has shown for a while that no failover service is connected
public record ControlPlaneState(Instant readUntil, boolean withoutFailoverService) {

    public static final ControlPlaneState WORKING = new ControlPlaneState(Instant.MAX, false);
}
