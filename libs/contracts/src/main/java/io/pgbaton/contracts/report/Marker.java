package io.pgbaton.contracts.report;

import io.pgbaton.contracts.id.ClusterId;

/// The barrier of rule F2. When a primary's heartbeats stop, the failover service writes a marker to the heartbeat
/// partition and reads it back. A heartbeat before the marker shows that the service was only lagging.
public record Marker(ClusterId cluster, String writer, long number) implements Report {}
