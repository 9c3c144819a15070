/// The rules by which the failover service chooses a primary, and by which the monitor predicts that choice.
@NullMarked
package io.pgbaton.assessment;

import org.jspecify.annotations.NullMarked;
