package io.pgbaton.service.settings;

import io.quarkus.runtime.annotations.StaticInitSafe;
import io.smallrye.config.PropertiesConfigSource;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.ConfigSourceProvider;

/// Adds the service's properties file to the Quarkus configuration.
@StaticInitSafe
public final class SettingsFileSource implements ConfigSourceProvider {

    /// Above environment variables and below system properties.
    private static final int ORDINAL = 399;

    @Override
    public Iterable<ConfigSource> getConfigSources(ClassLoader loader) {
        List<ConfigSource> sources = new ArrayList<>();
        for (SettingsFile file : SettingsFile.configured().reversed()) {
            sources.add(new PropertiesConfigSource(file.values(), file.path().toString(), ORDINAL - sources.size()));
        }
        return sources;
    }
}
