/// Simulated clusters and a real monitor, for load tests with thousands of nodes and no real servers.
@NullMarked
package io.pgbaton.fleet.simulated;

import org.jspecify.annotations.NullMarked;
