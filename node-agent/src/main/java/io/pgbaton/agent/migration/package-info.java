/// Inspects a host managed by repmgr before a migration: its settings, its server and the other nodes' servers.
/// Changes nothing.
@NullMarked
package io.pgbaton.agent.migration;

import org.jspecify.annotations.NullMarked;
