/// Shared code of the `./bench` commands: fleet setup, rounds of faults (including cold starts) and result tables.
@NullMarked
package io.pgbaton.fleet.bench.measure;

import org.jspecify.annotations.NullMarked;
