/// The Prometheus Alertmanager receiver: sends firing and resolved alerts and synchronizes silences.
@NullMarked
package io.pgbaton.notifier.receiver.alertmanager;

import org.jspecify.annotations.NullMarked;
