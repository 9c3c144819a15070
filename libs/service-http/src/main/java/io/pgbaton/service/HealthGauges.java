package io.pgbaton.service;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.contracts.BuildVersion;
import io.pgbaton.kafka.KafkaAvailability;
import java.util.function.BooleanSupplier;

/// Exports a service's version, and the readiness and access to Kafka on which the alert rules depend.
public final class HealthGauges {

    private HealthGauges() {}

    public static void register(MeterRegistry registry, String prefix, BooleanSupplier ready, KafkaAvailability kafka) {
        Gauge.builder("pgbaton.build.info", () -> 1)
                .description("Always 1, with the version and commit as a label")
                .tag("version", BuildVersion.text())
                .register(registry);
        Gauge.builder(prefix + ".ready", () -> ready.getAsBoolean() ? 1 : 0)
                .description("1 while the readiness check passes")
                .register(registry);
        Gauge.builder(prefix + ".kafka.up", () -> kafka.isUp() ? 1 : 0)
                .description("1 while Kafka is available to this instance")
                .register(registry);
    }
}
