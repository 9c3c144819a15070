/// Signed callbacks that acknowledge incidents.
@NullMarked
package io.pgbaton.notifier.answering;

import org.jspecify.annotations.NullMarked;
