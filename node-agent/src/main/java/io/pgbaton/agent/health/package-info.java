/// Monitors the local server with time-limited probes, and determines the cause when it is unhealthy.
@NullMarked
package io.pgbaton.agent.health;

import org.jspecify.annotations.NullMarked;
