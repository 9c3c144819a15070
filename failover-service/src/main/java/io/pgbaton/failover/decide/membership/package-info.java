/// Cluster membership, the upstream of each standby, and the set of synchronous standbys.
@NullMarked
package io.pgbaton.failover.decide.membership;

import org.jspecify.annotations.NullMarked;
