@NullMarked
package io.pgbaton.fleet.chaos.soak;

import org.jspecify.annotations.NullMarked;
