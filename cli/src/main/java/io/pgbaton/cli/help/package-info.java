/// Generates man pages and shell completion scripts from the command definitions.
@NullMarked
package io.pgbaton.cli.help;

import org.jspecify.annotations.NullMarked;
