/// Keeps the server's replication, recovery and certificate settings up to date.
@NullMarked
package io.pgbaton.agent.settings;

import org.jspecify.annotations.NullMarked;
