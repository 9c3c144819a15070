package io.pgbaton.monitor.limit;

import java.util.Map;

/// The cluster, location and labels of a finding, against which threshold overrides are matched.
public record Site(String cluster, String location, Map<String, String> labels) {

    public Site {
        labels = Map.copyOf(labels);
    }
}
