/// Real PostgreSQL servers that use the binaries installed on this machine.
@NullMarked
package io.pgbaton.fleet.postgres;

import org.jspecify.annotations.NullMarked;
