/// Tests of following, rewinding and cloning.
@NullMarked
package io.pgbaton.agent.act.rejoin;

import org.jspecify.annotations.NullMarked;
