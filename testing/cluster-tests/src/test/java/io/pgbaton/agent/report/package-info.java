/// Drives the agent's event reporting from transcripts. It is in the agent's package to reach package-private
/// types.
@NullMarked
package io.pgbaton.agent.report;

import org.jspecify.annotations.NullMarked;
