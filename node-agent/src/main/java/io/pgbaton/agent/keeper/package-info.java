/// Renews the lease while the agent is paused, restarting or being replaced.
@NullMarked
package io.pgbaton.agent.keeper;

import org.jspecify.annotations.NullMarked;
