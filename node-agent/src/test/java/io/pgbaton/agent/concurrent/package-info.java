/// Tests of the concurrency utilities.
@NullMarked
package io.pgbaton.agent.concurrent;

import org.jspecify.annotations.NullMarked;
