/// Output formatting: tables, sizes, times, CSV and JSON.
@NullMarked
package io.pgbaton.cli.output;

import org.jspecify.annotations.NullMarked;
