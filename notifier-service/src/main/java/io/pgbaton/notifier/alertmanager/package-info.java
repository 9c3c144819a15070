/// The Prometheus Alertmanager receiver: sends firing and resolved alerts and synchronizes silences.
@NullMarked
package io.pgbaton.notifier.alertmanager;

import org.jspecify.annotations.NullMarked;
