/// Tests for parsing and validating subscriptions.
@NullMarked
package io.pgbaton.notifier.config;

import org.jspecify.annotations.NullMarked;
