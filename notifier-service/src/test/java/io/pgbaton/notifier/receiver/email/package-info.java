/// Tests for rendering and sending email.
@NullMarked
package io.pgbaton.notifier.receiver.email;

import org.jspecify.annotations.NullMarked;
