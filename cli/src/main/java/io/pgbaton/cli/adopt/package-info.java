/// Migration from repmgr: checks a node, writes its agent.conf, and registers the cluster after repmgrd is stopped.
@NullMarked
package io.pgbaton.cli.adopt;

import org.jspecify.annotations.NullMarked;
