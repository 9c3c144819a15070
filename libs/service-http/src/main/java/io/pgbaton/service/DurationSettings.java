package io.pgbaton.service;

import io.pgbaton.contracts.conf.Units;
import io.quarkus.runtime.configuration.DurationConverter;
import jakarta.annotation.Priority;
import java.time.Duration;
import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

/// Converts a service's duration settings. It accepts the spellings of the agent and the CLI, such as `10min`, in
/// addition to those of Quarkus, whose own converter has priority 200.
@Priority(201)
public final class DurationSettings implements Converter<Duration> {

    @Override
    public @Nullable Duration convert(String value) {
        return Units.duration(value).orElseGet(() -> DurationConverter.parseDuration(value));
    }
}
