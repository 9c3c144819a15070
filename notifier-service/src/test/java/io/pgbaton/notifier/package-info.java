/// Tests for the notifier as a whole, and shared fixtures.
@NullMarked
package io.pgbaton.notifier;

import org.jspecify.annotations.NullMarked;
