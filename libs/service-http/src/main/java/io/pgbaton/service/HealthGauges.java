package io.pgbaton.service;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.kafka.KafkaAvailability;
import java.util.function.BooleanSupplier;

/// Exports a service's readiness and its access to Kafka, on which the alert rules depend.
public final class HealthGauges {

    private HealthGauges() {}

    public static void register(MeterRegistry registry, String prefix, BooleanSupplier ready, KafkaAvailability kafka) {
        Gauge.builder(prefix + ".ready", () -> ready.getAsBoolean() ? 1 : 0)
                .description("1 while the readiness check passes")
                .register(registry);
        Gauge.builder(prefix + ".kafka.up", () -> kafka.isUp() ? 1 : 0)
                .description("1 while Kafka is available to this instance")
                .register(registry);
    }
}
