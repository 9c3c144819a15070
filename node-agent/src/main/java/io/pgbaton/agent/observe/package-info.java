/// Monitors the local server with probes that have timeouts, and detects problems that need an operator.
@NullMarked
package io.pgbaton.agent.observe;

import org.jspecify.annotations.NullMarked;
