/// Diagnoses a standby that does not stream and chooses the next repair (rule R2). Pure: no I/O.
@NullMarked
package io.pgbaton.agent.remedy;

import org.jspecify.annotations.NullMarked;
