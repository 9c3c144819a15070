package io.pgbaton.notifier;

import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs alone, because adding partitions would reorder the events of concurrent tests.
@Tag("notifier")
class AddedPartitionsTest extends NotifierTestBase {
    @Test
    void consumesPartitionsAddedAtRuntime() {
        start();
        KafkaTopics.moveByAddingPartitions(KafkaBroker.shared().bootstrapServers(), cluster);
        notifier.publish(Events.failover(cluster));

        awaitMails(1);
    }
}
