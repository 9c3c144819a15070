package io.pgbaton.monitor.diagnose;

import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import io.pgbaton.monitor.fleet.ClusterSnapshot;

/// A finding that has to be opened or resolved.
public sealed interface FindingChange {

    ClusterSnapshot now();

    /// The condition has persisted for the minimum duration of its kind.
    record Opened(ClusterSnapshot now, ClusterFinding found) implements FindingChange {}

    /// The condition has been absent long enough to rule out flapping.
    record Resolved(ClusterSnapshot now, OpenFinding finding) implements FindingChange {}
}
