/// Seeded fault injection, and mutations that disable rules to verify the invariant checks.
@NullMarked
package io.pgbaton.simulation.faults;

import org.jspecify.annotations.NullMarked;
