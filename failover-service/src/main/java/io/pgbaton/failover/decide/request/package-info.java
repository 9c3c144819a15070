/// Operator requests: their preconditions, their responses and their effect on the view.
@NullMarked
package io.pgbaton.failover.decide.request;

import org.jspecify.annotations.NullMarked;
