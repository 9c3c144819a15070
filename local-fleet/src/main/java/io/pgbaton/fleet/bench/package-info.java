/// The `./bench` commands, one class per benchmark.
@NullMarked
package io.pgbaton.fleet.bench;

import org.jspecify.annotations.NullMarked;
