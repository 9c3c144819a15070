/// The ACLs and broker settings for a Kafka cluster that is dedicated to pgbaton.
@NullMarked
package io.pgbaton.authority.kafka;

import org.jspecify.annotations.NullMarked;
