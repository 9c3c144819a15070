/// The single-threaded decision loop for all clusters: read, decide, prove silence and store. It reaches Kafka only
/// through interfaces. The package also warms up the decision code at startup by simulating failovers in memory.
@NullMarked
package io.pgbaton.failover.run;

import org.jspecify.annotations.NullMarked;
