/// Makes a node the primary while Kafka or the failover service is unavailable.
@NullMarked
package io.pgbaton.agent.provisional;

import org.jspecify.annotations.NullMarked;
