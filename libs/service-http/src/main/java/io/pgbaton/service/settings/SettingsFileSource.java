package io.pgbaton.service.settings;

import io.quarkus.runtime.annotations.StaticInitSafe;
import io.smallrye.config.PropertiesConfigSource;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.ConfigSourceProvider;

/// Adds the service's properties file to the Quarkus configuration.
@StaticInitSafe
public final class SettingsFileSource implements ConfigSourceProvider {

    /// Above environment variables and below system properties.
    private static final int ORDINAL = 399;

    @Override
    public Iterable<ConfigSource> getConfigSources(ClassLoader loader) {
        return SettingsFile.configured().map(SettingsFileSource::source).stream()
                .toList();
    }

    private static ConfigSource source(SettingsFile file) {
        return new PropertiesConfigSource(file.values(), file.path().toString(), ORDINAL);
    }
}
