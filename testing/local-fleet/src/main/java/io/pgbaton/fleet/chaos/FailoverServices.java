package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.OperatorLogin;
import io.pgbaton.fleet.plan.ServiceInstance;
import java.util.Comparator;
import java.util.List;

/// The failover services of a fleet, among which the Kafka partitions are distributed.
record FailoverServices(OperatorLogin login) {

    /// Returns all services, with the owner of `partition` first.
    List<ServiceInstance> ownerFirst(int partition) {
        return login.plan().failovers().stream()
                .sorted(Comparator.comparing(service -> !owns(service, partition)))
                .toList();
    }

    /// Whether every service owns partitions. A recently restarted service may still be about to take some over.
    boolean isBalanced() {
        return login.plan().failovers().stream()
                .noneMatch(service -> ownedPartitions(service).isEmpty());
    }

    private boolean owns(ServiceInstance service, int partition) {
        return ownedPartitions(service).contains(partition);
    }

    private List<Integer> ownedPartitions(ServiceInstance service) {
        try {
            return FailoverApi.of(service, login).deciding();
        } catch (FleetException _) {
            // An unresponsive service owns no partitions.
            return List.of();
        }
    }
}
