@NullMarked
package io.pgbaton.fleet.chaos.scenario;

import org.jspecify.annotations.NullMarked;
