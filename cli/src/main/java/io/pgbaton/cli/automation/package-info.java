/// Commands that control and explain automatic failover: pause, unpause, explain, what-if, acknowledge and
/// accept-loss.
@NullMarked
package io.pgbaton.cli.automation;

import org.jspecify.annotations.NullMarked;
