package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.Objects;
import java.util.stream.Stream;

/// Finds a standby that receives WAL but does not replay it. The agent reports the cause.
public final class ReplayStalled implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "replay_stalled",
                    Severity.WARNING,
                    "a standby is streaming but not replaying WAL, because replay is paused, a session blocks it, or a setting is"
                            + " lower than on the primary",
                    "Depending on the cause, run `SELECT pg_wal_replay_resume()`, terminate the blocking session, or raise the setting"
                            + " and restart the standby. Until then, it is the last choice in a failover. See `docs/troubleshooting/replication-problems.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.nodes().stream()
                .filter(node -> now.isReporting(node) && !now.isForeign(node))
                .flatMap(node -> now.node(node).condition().stream()
                        .filter(condition -> condition.trouble() == Reason.REPLICATION_STALLED)
                        .map(condition -> KIND.found(
                                node,
                                "%s: %s."
                                        .formatted(
                                                now.name(node),
                                                Objects.requireNonNullElse(
                                                                condition.details(),
                                                                Reason.REPLICATION_STALLED.meaning())
                                                        .replaceFirst("\\.$", "")))));
    }
}
