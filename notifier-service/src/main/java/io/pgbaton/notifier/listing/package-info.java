/// Cursor-based pagination, newest first.
@NullMarked
package io.pgbaton.notifier.listing;

import org.jspecify.annotations.NullMarked;
