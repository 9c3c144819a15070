package io.pgbaton.contracts.policy;

import io.pgbaton.contracts.id.ClusterId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An element of the response of `GET /api/v1/policies`.
public record EffectivePolicy(ClusterId cluster, List<Entry> settings) {

    public EffectivePolicy {
        settings = settings == null ? List.of() : List.copyOf(settings);
    }

    /// Whether the cluster's policy has a value for `setting`.
    public boolean overrides(PolicySetting setting) {
        return settings.stream()
                .anyMatch(entry ->
                        entry.name().equals(setting.word()) && entry.source().equals("policy"));
    }

    /// One setting. `source` is `policy`, `default` for the failover service's configuration, or `agent.conf`. In the
    /// last case `value` is null, because each node has its own.
    public record Entry(String name, @Nullable String value, String source) {}
}
