/// Commands that manage notifications: the delivery log, incidents, silences and subscriptions.
@NullMarked
package io.pgbaton.cli.notify;

import org.jspecify.annotations.NullMarked;
