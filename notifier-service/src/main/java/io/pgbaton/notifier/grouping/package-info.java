/// Grouping and suppression at send time: grouped alerts, batches, digests and periodic resends to Alertmanager.
@NullMarked
package io.pgbaton.notifier.grouping;

import org.jspecify.annotations.NullMarked;
