/// The delivery log in PostgreSQL: pending deliveries, attempts and outcomes, and paginated queries over the
/// notifier's tables. The database may be unavailable at any time.
@NullMarked
package io.pgbaton.notifier.deliverylog;

import org.jspecify.annotations.NullMarked;
