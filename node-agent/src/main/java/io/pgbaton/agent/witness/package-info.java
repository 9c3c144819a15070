/// The agent of a node that has no server and only votes.
@NullMarked
package io.pgbaton.agent.witness;

import org.jspecify.annotations.NullMarked;
