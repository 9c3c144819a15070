/// Determines why a server is unhealthy and suggests a remedy.
@NullMarked
package io.pgbaton.agent.trouble;

import org.jspecify.annotations.NullMarked;
