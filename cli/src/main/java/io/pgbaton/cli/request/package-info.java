/// Submits operator requests to the failover service and reports their progress.
@NullMarked
package io.pgbaton.cli.request;

import org.jspecify.annotations.NullMarked;
