/// Attaches the server to an upstream as a standby: by following, rewinding or cloning.
@NullMarked
package io.pgbaton.agent.rejoin;

import org.jspecify.annotations.NullMarked;
