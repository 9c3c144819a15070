@NullMarked
package io.pgbaton.failover.decide.phase;

import org.jspecify.annotations.NullMarked;
