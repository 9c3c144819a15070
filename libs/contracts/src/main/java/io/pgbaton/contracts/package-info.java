/// The messages that pgbaton's components exchange, as immutable values. Every record names its cluster, which is
/// also its Kafka key.
///
/// `report` holds the reports of agents, `decision` the views and commands of the failover service, and `request`
/// operator requests. This package holds what they share: events, topics and reason codes.
@NullMarked
package io.pgbaton.contracts;

import org.jspecify.annotations.NullMarked;
