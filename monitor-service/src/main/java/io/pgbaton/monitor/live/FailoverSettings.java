package io.pgbaton.monitor.live;

import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.fleet.Quantity;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// Reads the monitor's copy of the `pgbaton.failover` settings. They apply only until the failover service has
/// written its own values to a cluster's view.
final class FailoverSettings {

    private FailoverSettings() {}

    @Produces
    @Singleton
    static FailoverParameters parameters(
            @ConfigProperty(name = "pgbaton.failover.lease", defaultValue = "3s") Duration lease,
            @ConfigProperty(name = "pgbaton.failover.drift", defaultValue = "0.01") double drift,
            @ConfigProperty(name = "pgbaton.failover.minimum-failover-interval", defaultValue = "10m")
                    Duration minimumInterval,
            @ConfigProperty(name = "pgbaton.failover.maximum-lag", defaultValue = "16MiB") String maximumLag) {
        try {
            double bytes = Quantity.BYTES.parse(maximumLag);
            return new FailoverParameters(lease, drift, minimumInterval, (long) bytes);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("pgbaton.failover.maximum-lag: " + e.getMessage());
        }
    }
}
