/// `pgbaton init` and `pgbaton control`, which set up and maintain the control hosts.
@NullMarked
package io.pgbaton.cli.control;

import org.jspecify.annotations.NullMarked;
