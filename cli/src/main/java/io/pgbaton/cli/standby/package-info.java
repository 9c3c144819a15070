/// The `pgbaton standby` commands: clone, promote, follow and switchover.
@NullMarked
package io.pgbaton.cli.standby;

import org.jspecify.annotations.NullMarked;
