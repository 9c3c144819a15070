/// Tests of elections and promotion.
@NullMarked
package io.pgbaton.agent.failover;

import org.jspecify.annotations.NullMarked;
