/// Stages a clone, installs it in place of the old data, and locates its tablespaces and WAL.
@NullMarked
package io.pgbaton.agent.layout;

import org.jspecify.annotations.NullMarked;
