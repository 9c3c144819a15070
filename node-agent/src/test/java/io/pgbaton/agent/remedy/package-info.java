/// Tests of the choice of remedy for a standby that does not stream (rule R2).
@NullMarked
package io.pgbaton.agent.remedy;

import org.jspecify.annotations.NullMarked;
