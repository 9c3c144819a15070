package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.ReplayState;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a running standby that cannot follow the primary because it is on a different timeline.
public final class TimelineDiffers implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "timeline_differs",
                    Severity.ERROR,
                    "a running standby is on a different timeline and cannot follow the primary",
                    "Run `pgbaton node rejoin` on the standby to rewind or clone it and resume streaming. See `docs/troubleshooting/standby-not-rejoining.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        Optional<Timeline> primaryTimeline = now.view()
                .primary()
                .filter(primary -> now.node(primary).serves(Role.PRIMARY))
                .flatMap(primary -> timeline(now, primary));
        return primaryTimeline.stream()
                .flatMap(expected -> now.nodes().stream()
                        .filter(node -> now.isReporting(node)
                                && !now.isForeign(node)
                                && now.node(node).serves(Role.STANDBY))
                        .flatMap(node -> timeline(now, node).stream()
                                .filter(actual -> isFault(now.replay(node), actual, expected))
                                .map(actual -> KIND.found(
                                        node,
                                        "The standby %s is on timeline %s, but the primary is on timeline %s."
                                                .formatted(now.name(node), actual, expected)))));
    }

    /// A standby whose replay is held back reaches the new timeline later.
    private static boolean isFault(ReplayState replay, Timeline actual, Timeline expected) {
        int order = actual.compareTo(expected);
        return replay == ReplayState.NORMAL ? order != 0 : order > 0 && !replay.isRestore();
    }

    private static Optional<Timeline> timeline(ClusterSnapshot now, NodeId node) {
        return now.node(node).wal().map(Heartbeat.Wal::timeline);
    }
}
