/// Tests for the chat, paging, webhook and command receivers.
@NullMarked
package io.pgbaton.notifier.webhook;

import org.jspecify.annotations.NullMarked;
