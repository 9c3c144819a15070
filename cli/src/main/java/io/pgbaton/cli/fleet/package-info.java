/// Commands that summarize all clusters.
@NullMarked
package io.pgbaton.cli.fleet;

import org.jspecify.annotations.NullMarked;
