package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.client.ClientSetup;
import io.pgbaton.fleet.client.PgBouncer;
import io.pgbaton.fleet.hosts.Disk;
import io.pgbaton.fleet.hosts.WallClock;
import java.util.Optional;

/// An addition to a [FleetLayout] that some scenarios require and the others tolerate.
public enum FleetNeed {
    POOLER,
    /// HAProxy and Consul.
    ROUTERS,
    /// Agents that run `pgbaton-vip` for [HostFleet#VIRTUAL_IP].
    VIRTUAL_IP,
    /// A dedicated disk for every node.
    DISKS,
    /// A separate wall clock for every host.
    CLOCKS,
    /// The monitor and the history database.
    MONITOR;

    /// Returns why this machine cannot provide the addition, or empty if it can.
    Optional<String> missing() {
        return switch (this) {
            case POOLER ->
                PgBouncer.program().isPresent() ? Optional.empty() : Optional.of("PgBouncer is not installed");
            case ROUTERS ->
                ClientSetup.hasRouters() ? Optional.empty() : Optional.of("HAProxy or Consul is not installed");
            case DISKS -> Disk.missing();
            case CLOCKS -> WallClock.missing();
            case VIRTUAL_IP, MONITOR -> Optional.empty();
        };
    }
}
