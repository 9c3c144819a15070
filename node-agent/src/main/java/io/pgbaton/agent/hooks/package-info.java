/// Runs `role_change_command` when the node's role changes.
@NullMarked
package io.pgbaton.agent.hooks;

import org.jspecify.annotations.NullMarked;
