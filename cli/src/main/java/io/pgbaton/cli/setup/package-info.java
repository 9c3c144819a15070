/// `pgbaton init` and `pgbaton join`, which set up a control host and a database host.
@NullMarked
package io.pgbaton.cli.setup;

import org.jspecify.annotations.NullMarked;
