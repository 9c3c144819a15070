@NullMarked
package io.pgbaton.kafka.check;

import org.jspecify.annotations.NullMarked;
