/// Runs a fleet: generates its configuration, starts it, injects faults and stops it.
@NullMarked
package io.pgbaton.fleet.run;

import org.jspecify.annotations.NullMarked;
