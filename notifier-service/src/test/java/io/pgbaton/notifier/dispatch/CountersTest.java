package io.pgbaton.notifier.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.Progress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.incident.EventPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CountersTest {

    @Test
    void ignoresLatencyOfEventFromFarFuture() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        Counters counters = new Counters(registry);
        QueuedDelivery queued = new QueuedDelivery(
                Events.delivery(Events.failover("orders"), "all", Target.webhook("hook")),
                new EventPosition(0, 0),
                Progress.fresh(Instant.EPOCH));

        counters.latency(queued, Duration.between(Instant.parse("9999-01-01T00:00:00Z"), Instant.EPOCH));
        counters.latency(queued, Duration.ofSeconds(2));

        assertThat(registry.get("notifier.delivery.latency").timer().totalTime(TimeUnit.SECONDS))
                .isEqualTo(2);
    }
}
