package io.pgbaton.service.settings;

import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports unknown settings at startup, and implements `--check-config`. The check runs before the service
/// opens its port, reads from Kafka or connects to the database.
@ApplicationScoped
public class SettingsCheck {

    private static final Logger LOG = LoggerFactory.getLogger(SettingsCheck.class);

    /// The event of `--check-config`. An observer validates its settings without side effects, and throws if they
    /// are invalid.
    public record Requested() {}

    void start(
            @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE - 1) StartupEvent event,
            KnownSettings known,
            Event<Requested> validators) {
        List<KnownSettings.Unknown> unknown = SettingsFile.configured().stream()
                .flatMap(file -> known.unknownIn(file).stream())
                .toList();
        if (Boolean.getBoolean("service.config.check")) {
            unknown.forEach(setting -> LOG.error(setting.message()));
            // The shutdown hooks would wait for the startup to finish.
            Runtime.getRuntime().halt(isValid(validators) && unknown.isEmpty() ? 0 : 1);
        }
        for (KnownSettings.Unknown setting : unknown) {
            if (setting.fatal()) {
                throw new ConfigurationException(setting.message());
            }
            LOG.warn(setting.message());
        }
    }

    private static boolean isValid(Event<Requested> validators) {
        try {
            validators.fire(new Requested());
            return true;
        } catch (RuntimeException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            LOG.error(cause.getMessage());
            return false;
        }
    }
}
