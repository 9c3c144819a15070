/// Signing and verification of Kafka records. Invalid records are dropped before any protocol rule processes them.
@NullMarked
package io.pgbaton.credentials.record;

import org.jspecify.annotations.NullMarked;
