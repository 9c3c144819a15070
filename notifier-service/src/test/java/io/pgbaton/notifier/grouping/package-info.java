/// Tests for grouping, inhibition, digests and replays.
@NullMarked
package io.pgbaton.notifier.grouping;

import org.jspecify.annotations.NullMarked;
