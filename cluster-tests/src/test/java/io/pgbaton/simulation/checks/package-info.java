/// The invariants that are checked after every event.
@NullMarked
package io.pgbaton.simulation.checks;

import org.jspecify.annotations.NullMarked;
