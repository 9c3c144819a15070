/// The email receiver: renders events as messages and sends them over SMTP.
@NullMarked
package io.pgbaton.notifier.email;

import org.jspecify.annotations.NullMarked;
