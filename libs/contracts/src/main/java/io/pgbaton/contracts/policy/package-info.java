/// The failover settings that can be changed for each cluster while it runs.
@NullMarked
package io.pgbaton.contracts.policy;

import org.jspecify.annotations.NullMarked;
