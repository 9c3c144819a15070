@NullMarked
package io.pgbaton.failover.decide.candidate;

import org.jspecify.annotations.NullMarked;
