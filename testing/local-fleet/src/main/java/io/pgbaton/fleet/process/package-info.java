/// OS processes and their users: starting, stopping, freezing, finding and waiting for them.
@NullMarked
package io.pgbaton.fleet.process;

import org.jspecify.annotations.NullMarked;
