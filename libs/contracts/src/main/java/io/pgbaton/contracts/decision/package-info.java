/// The records of the decision log: cluster views and the failover service's commands.
@NullMarked
package io.pgbaton.contracts.decision;

import org.jspecify.annotations.NullMarked;
