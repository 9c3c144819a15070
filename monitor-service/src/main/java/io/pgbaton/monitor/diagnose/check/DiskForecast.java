package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/// Predicts when a server's disk will be full at its current growth rate.
final class DiskForecast {

    private static final DateTimeFormatter HOUR =
            DateTimeFormatter.ofPattern("d MMM, HH:00 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// A disk without space for one more WAL segment is considered full.
    private static final long WAL_SEGMENT_BYTES = 16L << 20;

    private DiskForecast() {}

    /// Returns the time until the volume at this index in [ServerVitals#volumes] is full.
    static Optional<Duration> fullIn(ClusterSnapshot now, NodeId node, ServerVitals vitals, int volume) {
        ServerVitals.Volume disk = vitals.volumes().get(volume);
        long free = disk.free();
        // A full disk has no growth rate to extrapolate.
        if (free < WAL_SEGMENT_BYTES && disk.size() > WAL_SEGMENT_BYTES) {
            return Optional.of(Duration.ZERO);
        }
        return now.node(node).described().disks().fullIn(volume, free, now.asOf());
    }

    static String formatHour(ClusterSnapshot now, Duration remaining) {
        return HOUR.format(now.asOf().plus(remaining));
    }
}
