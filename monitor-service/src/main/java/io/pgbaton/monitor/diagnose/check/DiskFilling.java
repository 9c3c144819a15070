package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import io.pgbaton.monitor.fleet.SizeText;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds a disk that is predicted to fill up soon.
public final class DiskFilling implements VitalsCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "disk_filling",
                    Severity.ERROR,
                    "a disk will soon be full at the growth rate of the last hour",
                    "Find out what is growing: WAL retained by a slot or by failing archiving, a table, or the server log."
                            + " PostgreSQL stops when `pg_wal` runs out of space. See `docs/troubleshooting/replication-problems.md`.")
            .below(Quantity.SECONDS, 86_400);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        return IntStream.range(0, vitals.volumes().size())
                .boxed()
                .flatMap(volume -> DiskForecast.fullIn(now, node, vitals, volume).stream()
                        .flatMap(remaining -> found(now, node, vitals.volumes().get(volume), remaining)));
    }

    private static Stream<ClusterFinding> found(
            ClusterSnapshot now, NodeId node, ServerVitals.Volume volume, Duration remaining) {
        String when = remaining.isZero()
                ? "is full"
                : "will be full on %s at the current rate".formatted(DiskForecast.formatHour(now, remaining));
        String message = "The %s disk of %s %s (%s free)."
                .formatted(volume.holds(), now.name(node), when, SizeText.of(volume.free()));
        return KIND.measured(now, node, remaining.toSeconds(), () -> message).map(found -> found.about(volume.holds()));
    }

    /// The forecast needs at least half an hour of samples.
    @Override
    public boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return node != null
                && now.vitals(node).isPresent()
                && now.node(node).described().disks().hasEnoughData(now.asOf());
    }
}
