package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import java.time.Duration;
import java.util.stream.Stream;

/// Finds a cluster whose automatic failover has been paused for longer than maintenance normally takes.
public final class LongPause implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "pause_forgotten",
                    Severity.WARNING,
                    "automatic failover has been paused for a long time",
                    "Run `pgbaton service unpause` unless the pause is still needed. A pause with an end time expires automatically. See `docs/troubleshooting/no-failover.md`.")
            .above(Quantity.SECONDS, 43_200);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.view().policy().paused().filter(pause -> !pause.isOver(now.asOf())).stream()
                .flatMap(pause -> {
                    long pausedSeconds =
                            Duration.between(pause.since(), now.asOf()).toSeconds();
                    return KIND.measured(now, null, pausedSeconds, () -> message(pause, pausedSeconds));
                });
    }

    private static String message(ClusterPolicy.Pause pause, long seconds) {
        return "%s paused failover %d hours ago (%s). A failed primary will not be replaced."
                .formatted(pause.by(), seconds / 3_600, pause.reason());
    }
}
