/// Resolves and validates receiver addresses.
@NullMarked
package io.pgbaton.notifier.post.host;

import org.jspecify.annotations.NullMarked;
