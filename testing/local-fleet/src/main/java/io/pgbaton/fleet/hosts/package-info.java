/// Simulated hosts on one machine: network namespaces on a bridge that can be partitioned, delayed and powered off.
@NullMarked
package io.pgbaton.fleet.hosts;

import org.jspecify.annotations.NullMarked;
