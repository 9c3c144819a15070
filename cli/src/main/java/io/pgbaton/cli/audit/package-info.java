/// Commands that show and verify the audit log.
@NullMarked
package io.pgbaton.cli.audit;

import org.jspecify.annotations.NullMarked;
