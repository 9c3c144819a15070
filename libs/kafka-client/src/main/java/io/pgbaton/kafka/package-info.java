/// Kafka access for all components: connection and security settings, record signing, start offsets and
/// connectivity checks.
@NullMarked
package io.pgbaton.kafka;

import org.jspecify.annotations.NullMarked;
