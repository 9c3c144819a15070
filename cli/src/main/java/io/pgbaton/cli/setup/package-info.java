/// `pgbaton join`, which sets up a database host, and the parts that the setup of a control host shares with it.
@NullMarked
package io.pgbaton.cli.setup;

import org.jspecify.annotations.NullMarked;
