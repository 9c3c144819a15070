/// The receiver interfaces and what implementations share: transport, secrets and acknowledgment callbacks.
@NullMarked
package io.pgbaton.notifier.receiver;

import org.jspecify.annotations.NullMarked;
