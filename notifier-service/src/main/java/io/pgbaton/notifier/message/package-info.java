/// The human-readable text of an event, shared by all receiver types.
@NullMarked
package io.pgbaton.notifier.message;

import org.jspecify.annotations.NullMarked;
