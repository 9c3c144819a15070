/// Loads a running fleet with thousands of simulated agents, injects faults and measures the services.
@NullMarked
package io.pgbaton.fleet.load;

import org.jspecify.annotations.NullMarked;
