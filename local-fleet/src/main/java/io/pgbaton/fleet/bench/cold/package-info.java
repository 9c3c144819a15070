/// `./bench failover --cold`: compares the first fault after startup with the fifth on the same fleet.
@NullMarked
package io.pgbaton.fleet.bench.cold;

import org.jspecify.annotations.NullMarked;
