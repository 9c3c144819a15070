/// The commands that start, follow and control operations on one or many clusters.
@NullMarked
package io.pgbaton.cli.operation;

import org.jspecify.annotations.NullMarked;
