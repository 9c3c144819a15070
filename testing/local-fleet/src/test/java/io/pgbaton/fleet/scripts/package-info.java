/// Tests `./verify` and `scripts/release`.
@NullMarked
package io.pgbaton.fleet.scripts;

import org.jspecify.annotations.NullMarked;
