/// Pure routing and suppression rules: matchers, silences, active hours, escalation and grouping windows.
@NullMarked
package io.pgbaton.notifier.route;

import org.jspecify.annotations.NullMarked;
