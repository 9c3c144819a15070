/// Tests of the diagnosis of unhealthy servers.
@NullMarked
package io.pgbaton.agent.trouble;

import org.jspecify.annotations.NullMarked;
