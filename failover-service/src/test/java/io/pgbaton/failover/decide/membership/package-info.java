@NullMarked
package io.pgbaton.failover.decide.membership;

import org.jspecify.annotations.NullMarked;
