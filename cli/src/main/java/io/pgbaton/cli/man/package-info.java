/// Generates man pages from the command definitions.
@NullMarked
package io.pgbaton.cli.man;

import org.jspecify.annotations.NullMarked;
