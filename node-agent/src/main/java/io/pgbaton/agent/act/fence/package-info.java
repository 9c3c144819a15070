/// Fences the node, on request or when its lease expires.
@NullMarked
package io.pgbaton.agent.act.fence;

import org.jspecify.annotations.NullMarked;
