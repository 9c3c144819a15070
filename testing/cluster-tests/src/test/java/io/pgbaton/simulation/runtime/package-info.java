/// The simulation's runtime: an event scheduler, drifting clocks, processes that can be killed or suspended, and an
/// unreliable network.
@NullMarked
package io.pgbaton.simulation.runtime;

import org.jspecify.annotations.NullMarked;
