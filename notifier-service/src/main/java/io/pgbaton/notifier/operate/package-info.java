/// Operator actions: validation, previews, tests, acknowledgment and resolution.
@NullMarked
package io.pgbaton.notifier.operate;

import org.jspecify.annotations.NullMarked;
