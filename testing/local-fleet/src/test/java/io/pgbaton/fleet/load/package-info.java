@NullMarked
package io.pgbaton.fleet.load;

import org.jspecify.annotations.NullMarked;
