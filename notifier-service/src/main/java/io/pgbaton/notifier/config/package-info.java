/// The service's settings, the subscriptions file, and the API-managed subscriptions with their storage.
@NullMarked
package io.pgbaton.notifier.config;

import org.jspecify.annotations.NullMarked;
