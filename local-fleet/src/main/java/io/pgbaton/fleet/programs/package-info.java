/// Runs a fleet: generates its configuration, starts it, injects faults and stops it.
@NullMarked
package io.pgbaton.fleet.programs;

import org.jspecify.annotations.NullMarked;
