/// Detects and overrides unsafe PostgreSQL settings left by a restore, another cluster manager or an operator.
@NullMarked
package io.pgbaton.agent.inherited;

import org.jspecify.annotations.NullMarked;
