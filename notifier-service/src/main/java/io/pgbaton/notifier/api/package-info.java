/// The REST API (deliveries, incidents, silences, subscriptions, receivers and callbacks) and the health checks.
@NullMarked
package io.pgbaton.notifier.api;

import org.jspecify.annotations.NullMarked;
