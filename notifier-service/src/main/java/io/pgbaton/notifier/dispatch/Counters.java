package io.pgbaton.notifier.dispatch;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// What has been done, for Prometheus. Labels are of low cardinality: kinds and results, never a text.
public final class Counters {

    private final MeterRegistry registry;
    private final Map<String, Counter> deliveries = new ConcurrentHashMap<>();
    private final Map<String, Timer> latencies = new ConcurrentHashMap<>();

    public Counters(MeterRegistry registry) {
        this.registry = registry;
        // present from the start, so that an alert on their growth sees the first one
        buried();
        for (String result : new String[] {"known", "unknown-kind", "malformed"}) {
            events(result);
        }
    }

    /// One attempt: `result` is delivered, failed, refused or gone; dead when it was the last.
    void delivery(QueuedDelivery queued, String result) {
        String kind = queued.delivery().target().kind();
        deliveries
                .computeIfAbsent(
                        kind + " " + result,
                        _ -> Counter.builder("notifier.deliveries")
                                .description("Attempts to deliver, by what came of them")
                                .tag("target_kind", kind)
                                .tag("result", result)
                                .register(registry))
                .increment();
    }

    /// From the event to its delivery.
    void latency(QueuedDelivery queued, Duration sinceEvent) {
        latencies
                .computeIfAbsent(
                        queued.delivery().target().kind(),
                        kind -> Timer.builder("notifier.delivery.latency")
                                .description("From when an event happened to when its receiver had it")
                                .tag("target_kind", kind)
                                .register(registry))
                // the event may say any year up to 9999, which no number of nanoseconds holds
                .record(TimeUnit.NANOSECONDS.convert(sinceEvent), TimeUnit.NANOSECONDS);
    }

    Counter buried() {
        return Counter.builder("notifier.dead.letters")
                .description("Deliveries that were given up")
                .register(registry);
    }

    /// Records read from `pgbaton.events`.
    public void event(String result) {
        events(result).increment();
    }

    private Counter events(String result) {
        return Counter.builder("notifier.events")
                .description("Records read from the bus")
                .tag("result", result)
                .register(registry);
    }
}
