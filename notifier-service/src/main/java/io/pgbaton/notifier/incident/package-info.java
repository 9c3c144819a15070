/// The incident model: how events open, update and resolve incidents, and which incidents inhibit others. No I/O.
@NullMarked
package io.pgbaton.notifier.incident;

import org.jspecify.annotations.NullMarked;
