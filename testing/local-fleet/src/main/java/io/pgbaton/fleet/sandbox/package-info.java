/// The `./sandbox` commands, one class each. They start, inspect, break, repair and stop a fleet.
@NullMarked
package io.pgbaton.fleet.sandbox;

import org.jspecify.annotations.NullMarked;
