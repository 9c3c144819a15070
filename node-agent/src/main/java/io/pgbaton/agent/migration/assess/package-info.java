/// The rules for adopting a node from repmgr: what must be fixed first, and how its settings translate. This
/// package does no I/O; `survey` collects the facts.
@NullMarked
package io.pgbaton.agent.migration.assess;

import org.jspecify.annotations.NullMarked;
