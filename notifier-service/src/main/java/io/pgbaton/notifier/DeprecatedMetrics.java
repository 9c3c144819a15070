package io.pgbaton.notifier;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Also exports the oldest metrics under their names without the prefix `pgbaton`. A timer cannot be mirrored,
/// so the delivery latency is recorded under both names.
final class DeprecatedMetrics {

    private static final Pattern NAME = Pattern.compile(
            "(?:pgbaton\\.)?(notifier\\.(?:backlog|breaker.state|dead.letters|deliveries|events|log.available|log.lost.notes|reader.holding|retry.age.seconds))");
    private static final String HELP = "Deprecated: use the same name with the prefix pgbaton_";

    private DeprecatedMetrics() {}

    /// Applies to the meters that are registered afterward.
    static void mirror(MeterRegistry registry) {
        registry.config()
                .onMeterAdded(meter -> aliasOf(meter).ifPresent(alias -> register(registry, meter, alias)))
                .onMeterRemoved(meter -> aliasOf(meter)
                        .ifPresent(alias -> registry.remove(meter.getId().withName(alias))));
    }

    /// A name with underscores is not given the prefix.
    private static Optional<String> aliasOf(Meter meter) {
        Matcher name = NAME.matcher(meter.getId().getName());
        return name.matches() ? Optional.of(name.group(1).replace('.', '_')) : Optional.empty();
    }

    private static void register(MeterRegistry registry, Meter meter, String alias) {
        Tags tags = Tags.of(meter.getId().getTags());
        switch (meter) {
            case Gauge gauge ->
                Gauge.builder(alias, gauge::value).description(HELP).tags(tags).register(registry);
            case Counter counter ->
                FunctionCounter.builder(alias, counter, Counter::count)
                        .description(HELP)
                        .tags(tags)
                        .register(registry);

            default -> throw new IllegalArgumentException("Unsupported type of meter: " + meter.getId());
        }
    }
}
