/// SmallRye Reactive Messaging channels that read the fleet's Kafka topics.
@NullMarked
package io.pgbaton.messaging;

import org.jspecify.annotations.NullMarked;
