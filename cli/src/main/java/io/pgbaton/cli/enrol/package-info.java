/// Enrollment of a host as a node of the fleet.
@NullMarked
package io.pgbaton.cli.enrol;

import org.jspecify.annotations.NullMarked;
