/// Commands that inspect and manage one node.
@NullMarked
package io.pgbaton.cli.node;

import org.jspecify.annotations.NullMarked;
