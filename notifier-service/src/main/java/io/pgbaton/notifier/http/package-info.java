/// The delivery log route and the health checks.
@NullMarked
package io.pgbaton.notifier.http;

import org.jspecify.annotations.NullMarked;
