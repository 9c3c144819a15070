/// The REST API's representation of the fleet, returned by the monitor service and read by the CLI.
@NullMarked
package io.pgbaton.contracts.fleet;

import org.jspecify.annotations.NullMarked;
