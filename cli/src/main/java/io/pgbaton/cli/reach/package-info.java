/// Connectivity tests between nodes: `cluster matrix` and `cluster crosscheck`.
@NullMarked
package io.pgbaton.cli.reach;

import org.jspecify.annotations.NullMarked;
