/// Tests for incident and grouped-alert storage.
@NullMarked
package io.pgbaton.notifier.incidentlog;

import org.jspecify.annotations.NullMarked;
