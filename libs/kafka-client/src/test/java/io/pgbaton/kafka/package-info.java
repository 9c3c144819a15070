@NullMarked
package io.pgbaton.kafka;

import org.jspecify.annotations.NullMarked;
