/// Tests for the chat, paging, webhook and command receivers.
@NullMarked
package io.pgbaton.notifier.receiver.integration;

import org.jspecify.annotations.NullMarked;
