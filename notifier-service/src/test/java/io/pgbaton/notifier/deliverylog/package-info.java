/// Tests the delivery log against a real database.
@NullMarked
package io.pgbaton.notifier.deliverylog;

import org.jspecify.annotations.NullMarked;
