/// The agent's configuration file, in repmgr.conf syntax, and libpq connection strings.
@NullMarked
package io.pgbaton.agent.config;

import org.jspecify.annotations.NullMarked;
