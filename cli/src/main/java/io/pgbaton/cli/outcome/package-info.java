/// Command results: repmgr-compatible exit codes, and failures with a one-line message.
@NullMarked
package io.pgbaton.cli.outcome;

import org.jspecify.annotations.NullMarked;
