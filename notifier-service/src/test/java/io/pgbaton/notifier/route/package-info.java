/// Tests for routing, suppression and grouping rules.
@NullMarked
package io.pgbaton.notifier.route;

import org.jspecify.annotations.NullMarked;
