/// Storage for the API-managed subscriptions.
@NullMarked
package io.pgbaton.notifier.shared;

import org.jspecify.annotations.NullMarked;
