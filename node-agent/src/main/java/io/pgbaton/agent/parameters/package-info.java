/// Validates and applies the PostgreSQL parameters in the cluster's view.
@NullMarked
package io.pgbaton.agent.parameters;

import org.jspecify.annotations.NullMarked;
