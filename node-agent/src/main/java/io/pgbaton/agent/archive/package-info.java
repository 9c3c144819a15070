/// Keeps the WAL archive complete when the primary changes (rules A1, A2), and reads from it.
@NullMarked
package io.pgbaton.agent.archive;

import org.jspecify.annotations.NullMarked;
