package io.pgbaton.notifier.dispatch;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.Backlog;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.deliverylog.DeliveryLogReader;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/// Prometheus gauges for the queue and the delivery log. The database is queried periodically, not on each scrape.
public final class DeliveryGauges {

    private final DeliveryQueue queue;
    private final Clock clock;
    private final MultiGauge breakers;
    private volatile Backlog backlog = Backlog.NONE;

    public DeliveryGauges(MeterRegistry registry, DeliveryQueue queue, BufferedDeliveryLog deliveryLog, Clock clock) {
        this.queue = queue;
        this.clock = clock;
        this.breakers = MultiGauge.builder("notifier.breaker.state")
                .description("Circuit breaker state: 0 closed, 1 half-open, 2 open")
                .register(registry);
        backlog(registry, "memory", () -> queue.size());
        backlog(registry, "log", () -> backlog.pending());
        Gauge.builder("notifier.retry.age.seconds", this, DeliveryGauges::oldestSeconds)
                .description("Age of the oldest pending delivery")
                .register(registry);
        Gauge.builder("notifier.log.available", deliveryLog, it -> it.isAvailable() ? 1 : 0)
                .description("1 while the delivery log is writable")
                .register(registry);
        Gauge.builder("notifier.log.lost.notes", deliveryLog, BufferedDeliveryLog::lost)
                .description("Updates that could not be written to the delivery log")
                .register(registry);
    }

    /// False if the last attempt to deliver to the receiver failed.
    public boolean isWorking(ReceiverId target) {
        return !queue.hasLastFailed(target);
    }

    private static void backlog(MeterRegistry registry, String place, Supplier<Number> size) {
        Gauge.builder("notifier.backlog", size)
                .description("Pending deliveries, in memory or in the delivery log")
                .tag("place", place)
                .register(registry);
    }

    /// Returns the age of the oldest pending delivery, in memory or in the delivery log.
    private double oldestSeconds() {
        Instant now = clock.instant();
        double inMemory = queue.all().stream()
                .mapToDouble(queued ->
                        Duration.between(queued.progress().since(), now).toMillis() / 1000.0)
                .max()
                .orElse(0);
        return Math.max(0, Math.max(inMemory, backlog.oldestSeconds()));
    }

    public void refreshBacklog(DeliveryLogReader log, BufferedDeliveryLog deliveryLog) {
        try {
            backlog = deliveryLog.isAvailable() ? log.backlog() : backlog;
        } catch (DeliveryLogException e) {
            // The delivery log reports the outage on its next write. Keep the last value until then.
            return;
        }
    }

    public void breakers(Collection<ReceiverId> targets) {
        List<MultiGauge.Row<?>> rows = List.copyOf(targets.stream()
                .map(target -> MultiGauge.Row.of(
                        Tags.of("target", target.toString()), () -> queue.level(target, clock.instant())))
                .toList());
        breakers.register(rows, true);
    }
}
