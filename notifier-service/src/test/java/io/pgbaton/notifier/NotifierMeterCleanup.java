package io.pgbaton.notifier;

import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/// Removes the meters of a stopped test application. Micrometer's global registry outlives it, so the next
/// application in this JVM would export gauges that are bound to the old objects.
@ApplicationScoped
class NotifierMeterCleanup {

    void clear(@Observes ShutdownEvent event, MeterRegistry registry) {
        registry.clear();
    }
}
