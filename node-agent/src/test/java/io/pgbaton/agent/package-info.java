/// Tests of the node agent.
@NullMarked
package io.pgbaton.agent;

import org.jspecify.annotations.NullMarked;
