package io.pgbaton.monitor.history;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/// The retention settings under `pgbaton.history`.
@ConfigMapping(prefix = "pgbaton.history")
public interface HistoryConfig {

    /// How long to keep raw samples. Kafka retains heartbeats for an hour, so a shorter period would drop samples
    /// that are stored after a database outage. At least 2h.
    @WithDefault("6h")
    Duration keepSamples();

    /// How long to keep the per-minute rollups. At least 2h.
    @WithDefault("30d")
    Duration keep();

    /// How long to keep the hourly rollups. At least 2h.
    @WithDefault("400d")
    Duration keepHours();

    /// How long to keep events. At least 2h.
    @WithDefault("730d")
    Duration keepEvents();
}
