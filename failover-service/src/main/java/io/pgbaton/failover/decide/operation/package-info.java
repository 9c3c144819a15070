/// Decides the steps of operations, such as a rolling restart or an evacuation (rules P1 to P4).
@NullMarked
package io.pgbaton.failover.decide.operation;

import org.jspecify.annotations.NullMarked;
