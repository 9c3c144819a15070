/// The human-readable text of an event, shared by all receiver types.
@NullMarked
package io.pgbaton.notifier.wording;

import org.jspecify.annotations.NullMarked;
