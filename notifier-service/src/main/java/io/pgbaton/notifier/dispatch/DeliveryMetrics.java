package io.pgbaton.notifier.dispatch;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Prometheus counters and timers for events and deliveries. Labels have low cardinality.
public final class DeliveryMetrics {

    private final MeterRegistry registry;
    private final Map<String, Counter> deliveries = new ConcurrentHashMap<>();
    private final Map<String, List<Timer>> latencies = new ConcurrentHashMap<>();

    public DeliveryMetrics(MeterRegistry registry) {
        this.registry = registry;
        // Register at startup, so that an alert on an increase sees the first increment.
        deadLetters();
        readDelay();
        for (String result : new String[] {"known", "unknown-kind", "malformed"}) {
            events(result);
        }
    }

    /// Counts an attempt. `result` is delivered, failed, withheld or dead.
    void delivery(QueuedDelivery queued, String result) {
        String kind = queued.delivery().target().kind();
        deliveries
                .computeIfAbsent(
                        kind + " " + result,
                        _ -> Counter.builder("notifier.deliveries")
                                .description("Delivery attempts by result")
                                .tag("target_kind", kind)
                                .tag("result", result)
                                .register(registry))
                .increment();
    }

    /// Records the time from the event to its delivery.
    void latency(QueuedDelivery queued, Duration sinceEvent) {
        // An event's year can be as late as 9999, which overflows a long in nanoseconds; convert saturates.
        long nanos = TimeUnit.NANOSECONDS.convert(sinceEvent);
        latencies
                .computeIfAbsent(queued.delivery().target().kind(), this::latencyTimers)
                .forEach(timer -> timer.record(nanos, TimeUnit.NANOSECONDS));
    }

    /// The second name is deprecated. It is exported without the prefix.
    private List<Timer> latencyTimers(String kind) {
        return Stream.of("notifier.delivery.latency", "notifier_delivery_latency")
                .map(name -> Timer.builder(name)
                        .description("Time from an event to its successful delivery")
                        .tag("target_kind", kind)
                        .register(registry))
                .toList();
    }

    Counter deadLetters() {
        return Counter.builder("notifier.dead.letters")
                .description("Deliveries that failed permanently")
                .register(registry);
    }

    /// Counts a record read from `pgbaton.events`.
    public void event(String result) {
        events(result).increment();
    }

    private Counter events(String result) {
        return Counter.builder("notifier.events")
                .description("Records read from Kafka")
                .tag("result", result)
                .register(registry);
    }

    public Timer readDelay() {
        return Timer.builder("notifier.read.delay")
                .description("Time that events wait in Kafka before they are read")
                .register(registry);
    }
}
