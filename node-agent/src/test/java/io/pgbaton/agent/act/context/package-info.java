/// Tests of the context in which moves run.
@NullMarked
package io.pgbaton.agent.act.context;

import org.jspecify.annotations.NullMarked;
