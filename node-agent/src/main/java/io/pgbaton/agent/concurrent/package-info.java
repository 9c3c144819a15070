/// Concurrency helpers: bounded waits, wake-up signals, shared results and log throttling.
@NullMarked
package io.pgbaton.agent.concurrent;

import org.jspecify.annotations.NullMarked;
