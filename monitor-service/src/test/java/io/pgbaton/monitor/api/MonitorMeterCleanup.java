package io.pgbaton.monitor;

import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/// Removes the meters of a stopped test application. Micrometer's global registry outlives it, so the next
/// application in this JVM would export gauges that are bound to the old objects.
@Singleton
class MonitorMeterCleanup {

    void clear(@Observes @Priority(Integer.MAX_VALUE) ShutdownEvent event, MeterRegistry registry) {
        registry.clear();
    }
}
