/// Commands that show the state, events and history of one cluster or of the whole fleet.
@NullMarked
package io.pgbaton.cli.cluster;

import org.jspecify.annotations.NullMarked;
