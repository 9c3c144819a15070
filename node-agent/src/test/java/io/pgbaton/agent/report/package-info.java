/// Tests of heartbeats and of the events for state changes, including across agent restarts.
@NullMarked
package io.pgbaton.agent.report;

import org.jspecify.annotations.NullMarked;
