/// Parsers for option values: numeric ranges, durations and times.
@NullMarked
package io.pgbaton.cli.option;

import org.jspecify.annotations.NullMarked;
