/// Tests for grouping, inhibition, digests and replays.
@NullMarked
package io.pgbaton.notifier.paging;

import org.jspecify.annotations.NullMarked;
