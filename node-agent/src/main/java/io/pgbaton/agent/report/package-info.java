/// Publishes heartbeats and one event per change, even across agent restarts.
@NullMarked
package io.pgbaton.agent.report;

import org.jspecify.annotations.NullMarked;
