/// The `./bench` commands, with their fleet setup, rounds of faults and result tables.
@NullMarked
package io.pgbaton.fleet.bench;

import org.jspecify.annotations.NullMarked;
