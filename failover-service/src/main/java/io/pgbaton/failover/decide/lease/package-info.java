/// The terms on which a primary extends its lease without Kafka.
@NullMarked
package io.pgbaton.failover.decide.lease;

import org.jspecify.annotations.NullMarked;
