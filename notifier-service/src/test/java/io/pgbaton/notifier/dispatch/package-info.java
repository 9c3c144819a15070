/// Tests for the delivery queue, the dispatcher and offset tracking.
@NullMarked
package io.pgbaton.notifier.dispatch;

import org.jspecify.annotations.NullMarked;
