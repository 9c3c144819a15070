/// Signing and verification of Kafka records. Invalid records are dropped before any protocol rule processes them.
@NullMarked
package io.pgbaton.credentials.signing;

import org.jspecify.annotations.NullMarked;
