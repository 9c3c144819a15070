/// Commands that inspect clusters, test their connectivity, and control automatic failover.
@NullMarked
package io.pgbaton.cli.cluster;

import org.jspecify.annotations.NullMarked;
