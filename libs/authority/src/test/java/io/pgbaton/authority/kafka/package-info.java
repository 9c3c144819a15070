@NullMarked
package io.pgbaton.authority.kafka;

import org.jspecify.annotations.NullMarked;
