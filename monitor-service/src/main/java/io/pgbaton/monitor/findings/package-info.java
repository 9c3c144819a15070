/// Stores findings and emits one event when each opens and one when it resolves, across restarts and multiple
/// monitors.
@NullMarked
package io.pgbaton.monitor.findings;

import org.jspecify.annotations.NullMarked;
