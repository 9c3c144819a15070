/// The repmgr.conf syntax used by the agent's configuration file, which both the agent and the CLI read.
@NullMarked
package io.pgbaton.contracts.conf;

import org.jspecify.annotations.NullMarked;
