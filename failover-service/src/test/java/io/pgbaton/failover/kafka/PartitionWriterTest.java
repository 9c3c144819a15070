package io.pgbaton.failover.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.KafkaEndpoint;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PartitionWriterTest {

    private final KafkaSettings settings = new KafkaSettings(KafkaEndpoint.plain(FreePort.closedAddress()), 1);

    /// A shutdown interrupts the writer's thread, also while it waits for a producer to close.
    @Test
    void closesBusyProducerOnInterruptedThread() {
        try (TopicWatch topics = new TopicWatch(settings, Duration.ofSeconds(3));
                DeferredRecords backlog = new DeferredRecords(settings, topics);
                PartitionWriter writer = new PartitionWriter(settings, 0, backlog)) {
            Thread.currentThread().interrupt();
            Throwable failure = catchThrowable(() -> writer.open(new KafkaBackoff(settings.bootstrapServers())));
            var _ = Thread.interrupted();

            assertThat(failure).isInstanceOf(InterruptedException.class);
        }
    }
}
