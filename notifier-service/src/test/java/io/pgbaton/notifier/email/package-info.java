/// Tests for rendering and sending email.
@NullMarked
package io.pgbaton.notifier.email;

import org.jspecify.annotations.NullMarked;
