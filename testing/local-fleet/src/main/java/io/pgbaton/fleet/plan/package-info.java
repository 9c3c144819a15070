/// The description of a fleet: its planned components, addresses and ports, its directory layout and its stored
/// state.
@NullMarked
package io.pgbaton.fleet.plan;

import org.jspecify.annotations.NullMarked;
