package io.pgbaton.fleet.compare;

import io.pgbaton.fleet.plan.NodePlan;
import java.util.Optional;

/// A high-availability manager that runs the cluster under comparison.
interface Manager {

    String name();

    /// Returns the HAProxy configuration from the manager's manual.
    String haproxy();

    /// Returns the libpq address of the PgBouncer that the manager controls, if it can control one.
    Optional<String> pooler();

    /// Waits until the manager is ready for the next fault.
    void awaitReady();

    /// Requests a switchover. May return before it has completed.
    void switchOver(NodePlan from, NodePlan to);

    /// Starts the manager on a host that has been powered on.
    void boot(NodePlan node);
}
