package io.pgbaton.monitor.metrics;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.List;
import java.util.Optional;

/// The settings under `pgbaton.metrics`. If both cluster and node series are disabled, the size of `/metrics` is
/// independent of the fleet size.
@ConfigMapping(prefix = "pgbaton.metrics")
public interface MetricsConfig {

    /// Whether to export per-cluster series: writable nodes, reboots, failovers and labels.
    @WithDefault("true")
    boolean clusters();

    /// Whether to export per-node series: lag, heartbeat age and the compatibility metrics.
    @WithDefault("true")
    boolean nodes();

    /// The tools whose metric names are also exported for each node: `patroni`, `postgres_exporter`.
    Optional<List<String>> compatible();
}
