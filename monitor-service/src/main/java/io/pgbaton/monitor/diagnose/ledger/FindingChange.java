package io.pgbaton.monitor.diagnose.ledger;

import io.pgbaton.monitor.diagnose.finding.ClusterFinding;
import io.pgbaton.monitor.fleet.ClusterNow;

/// A finding that has to be opened or resolved.
public sealed interface FindingChange {

    ClusterNow now();

    /// The condition has persisted for the minimum duration of its kind.
    record Opens(ClusterNow now, ClusterFinding found) implements FindingChange {}

    /// The condition has been absent long enough to rule out flapping.
    record Resolves(ClusterNow now, OpenFinding over) implements FindingChange {}
}
