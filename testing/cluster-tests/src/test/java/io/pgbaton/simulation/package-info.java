/// Deterministic simulation of whole clusters. The production logic of the agent and the failover service runs on
/// simulated servers, Kafka, network, clocks and disks, and the invariants are checked after every event.
///
/// Start at [io.pgbaton.simulation.SimulatedCluster] and `ScenariosTest`.
@NullMarked
package io.pgbaton.simulation;

import org.jspecify.annotations.NullMarked;
