@NullMarked
package io.pgbaton.notifier.receiver.alertmanager;

import org.jspecify.annotations.NullMarked;
