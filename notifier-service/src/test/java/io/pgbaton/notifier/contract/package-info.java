/// Test receivers that validate every request against the service's documented API.
@NullMarked
package io.pgbaton.notifier.contract;

import org.jspecify.annotations.NullMarked;
