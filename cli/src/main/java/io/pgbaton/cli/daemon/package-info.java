/// Commands that start and stop the agent on this host.
@NullMarked
package io.pgbaton.cli.daemon;

import org.jspecify.annotations.NullMarked;
