/// The receiver interfaces and what implementations share: transport, secrets and acknowledgment callbacks.
@NullMarked
package io.pgbaton.notifier.endpoint;

import org.jspecify.annotations.NullMarked;
