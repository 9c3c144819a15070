/// Client authentication: the rules of `pg_hba.conf` and `pg_ident.conf`, and the passwords of the agents' roles.
@NullMarked
package io.pgbaton.agent.access;

import org.jspecify.annotations.NullMarked;
