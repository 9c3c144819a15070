package io.pgbaton.monitor.fleet;

import java.util.Map;

/// The cluster, location and labels of a finding, against which threshold overrides are matched.
public record FindingScope(String cluster, String location, Map<String, String> labels) {

    public FindingScope {
        labels = Map.copyOf(labels);
    }
}
