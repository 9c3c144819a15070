@NullMarked
package io.pgbaton.notifier.receiver;

import org.jspecify.annotations.NullMarked;
