package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds a cluster that is configured for synchronous replication but has no synchronous standby left.
public final class SynchronousDegraded implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
            "synchronous_degraded",
            Severity.ERROR,
            "synchronous replication is degraded to asynchronous because no synchronous standby is available",
            "Restore an electable standby that streams from the primary. See `docs/troubleshooting/replication-problems.md`.");

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.hasEmptySynchronousSet()
                        && lastSynchronousEvent(now).equals(Optional.of(EventKind.SYNCHRONOUS_DEGRADED))
                ? Stream.of(KIND.found(
                        "No synchronous standby is available. A failover could lose committed transactions."))
                : Stream.empty();
    }

    private static Optional<EventKind> lastSynchronousEvent(ClusterSnapshot now) {
        return now.state().lastSynchronousEvent().flatMap(ClusterEvent::knownKind);
    }

    @Override
    public boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return ClusterCheck.super.canEvaluate(now, node)
                && (!now.hasEmptySynchronousSet() || lastSynchronousEvent(now).isPresent());
    }
}
