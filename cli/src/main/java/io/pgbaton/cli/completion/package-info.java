/// Generates shell completion scripts.
@NullMarked
package io.pgbaton.cli.completion;

import org.jspecify.annotations.NullMarked;
