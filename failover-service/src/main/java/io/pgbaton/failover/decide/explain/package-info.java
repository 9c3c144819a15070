/// Builds explanations of decisions for operators. No decision depends on them.
@NullMarked
package io.pgbaton.failover.decide.explain;

import org.jspecify.annotations.NullMarked;
