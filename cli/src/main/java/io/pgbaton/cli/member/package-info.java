/// Commands that register and unregister nodes, and create the PostgreSQL roles that agents use.
@NullMarked
package io.pgbaton.cli.member;

import org.jspecify.annotations.NullMarked;
