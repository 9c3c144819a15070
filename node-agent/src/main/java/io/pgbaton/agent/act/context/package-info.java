/// What every move uses: the server and cluster contexts, the cancellation scope and the result type.
@NullMarked
package io.pgbaton.agent.act.context;

import org.jspecify.annotations.NullMarked;
