@NullMarked
package io.pgbaton.fleet.bench.cold;

import org.jspecify.annotations.NullMarked;
