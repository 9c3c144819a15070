package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.HostAddresses;
import io.pgbaton.fleet.process.FreePort;

/// The components of the fleet that a scenario runs on. Scenarios with the same layout share a fleet.
public enum FleetLayout {
    /// One three-node cluster, with each component on a simulated host.
    STANDARD(1, 1),
    TWO_SERVICES(1, 2),
    /// One cluster of each topology: three nodes, two nodes and a witness, and a single node.
    ZONES(3, 2),
    /// The clusters of [#ZONES] on an older version, so the fleet serves only one run. It has one broker, because
    /// older failover services often fail to take over their partitions on three.
    OLDER_VERSION(1, 2),
    /// [#STANDARD], with the agent of an older version on the second node.
    MIXED_AGENTS(1, 1),
    /// One three-node cluster and all services on the loopback network. Does not require root.
    LOOPBACK(1, 1);

    static final HostAddresses ADDRESSES = new HostAddresses("10.86.0");

    private static final int STANDBYS = 2;

    private final int brokers;
    private final int failoverServices;

    FleetLayout(int brokers, int failoverServices) {
        this.brokers = brokers;
        this.failoverServices = failoverServices;
    }

    public boolean hasEveryTopology() {
        return this == ZONES || this == OLDER_VERSION;
    }

    FleetPlan plan() {
        if (this == LOOPBACK) {
            return FleetPlan.of(FreePort.nextFleetRange(), brokers, 1, STANDBYS);
        }
        FleetPlan plan = FleetPlan.of(FleetPlan.DEFAULT_BASE_PORT, brokers, 1, STANDBYS, ADDRESSES)
                .withFailoverServices(failoverServices);
        return hasEveryTopology() ? plan.withEveryTopology() : plan;
    }
}
