/// Measures the outage that applications see, with pgbaton and with Patroni on the same hosts.
@NullMarked
package io.pgbaton.fleet.compare;

import org.jspecify.annotations.NullMarked;
