/// The framework of `./bench chaos`: scenarios, the testbed on which they run, and their effect on clients.
@NullMarked
package io.pgbaton.fleet.chaos;

import org.jspecify.annotations.NullMarked;
