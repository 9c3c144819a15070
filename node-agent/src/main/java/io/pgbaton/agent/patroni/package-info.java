/// Reads Patroni's configuration, finds its process, and shares a server with it during a migration.
@NullMarked
package io.pgbaton.agent.patroni;

import org.jspecify.annotations.NullMarked;
