/// Runs a complete pgbaton fleet of real processes on one machine. This package holds console output and errors.
@NullMarked
package io.pgbaton.fleet;

import org.jspecify.annotations.NullMarked;
