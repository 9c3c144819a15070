package io.pgbaton.notifier.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.EventPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DeliveryMetricsTest {

    @Test
    void ignoresLatencyOfEventFromFarFuture() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        DeliveryMetrics counters = new DeliveryMetrics(registry);
        QueuedDelivery queued = new QueuedDelivery(
                Events.delivery(Events.failover("orders"), "all", ReceiverId.webhook("hook")),
                new EventPosition(0, 0),
                DeliveryProgress.initial(Instant.EPOCH));

        counters.latency(queued, Duration.between(Instant.parse("9999-01-01T00:00:00Z"), Instant.EPOCH));
        counters.latency(queued, Duration.ofSeconds(2));

        assertThat(registry.get("notifier.delivery.latency").timer().totalTime(TimeUnit.SECONDS))
                .isEqualTo(2);
    }
}
