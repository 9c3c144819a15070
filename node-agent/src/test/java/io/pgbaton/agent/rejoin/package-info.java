/// Tests of following, rewinding and cloning.
@NullMarked
package io.pgbaton.agent.rejoin;

import org.jspecify.annotations.NullMarked;
