/// The lease rules that decide whether this node may promise, be promoted or accept writes. Pure: no clock, disk or
/// network access.
@NullMarked
package io.pgbaton.agent.lease;

import org.jspecify.annotations.NullMarked;
