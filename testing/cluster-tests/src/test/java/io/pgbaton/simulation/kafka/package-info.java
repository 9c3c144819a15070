/// Simulates the Kafka features that the protocol depends on: ordered partitions, transactions that block readers,
/// and producer fencing.
@NullMarked
package io.pgbaton.simulation.kafka;

import org.jspecify.annotations.NullMarked;
