/// The email receiver: renders events as messages and sends them over SMTP.
@NullMarked
package io.pgbaton.notifier.receiver.email;

import org.jspecify.annotations.NullMarked;
